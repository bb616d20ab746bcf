/**
 * The "My cluster" page, which analyses command output pasted from a real cluster. The pasted output never leaves its
 * text box; only the inventory parsed from it is passed on.
 */
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { Cluster } from '../../../my-cluster/assumptions.ts';
import { defaultAssumptions } from '../../../my-cluster/assumptions.ts';
import type { LineRange, Paste } from '../../../my-cluster/parse/paste.ts';
import { importCluster } from '../../../my-cluster/resolve/resolve.ts';
import { refusalText } from '../../../my-cluster/sentences/input-text.ts';
import { onAddressChange, partInAddress, writePart } from '../../ui/frame/address.ts';
import { withErrorBoundary } from '../../ui/frame/ErrorBoundary.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import './my-cluster.css';
import { myClusterTexts } from '../../../my-cluster/sentences/texts.ts';
import { saveClusterOnLanguageSwitch, takeSavedCluster } from './language-switch.ts';
import { PasteForm } from './PasteForm.tsx';
import { Report } from './Report.tsx';
import { decodeCluster, WIDGET_ID } from './share-link.ts';
import { useEdits } from './useEdits.ts';
import '../../ui/drawings/tones.css';

interface Imported {
  readonly cluster: Cluster;
  /** The parsed paste. Absent if the cluster came from a link or was restored after a language switch. */
  readonly paste?: Paste;
}

function selectLines(box: HTMLTextAreaElement, { from, to }: LineRange): void {
  const lines = box.value.split('\n');
  const lengthOf = (count: number) => lines.slice(0, count).reduce((sum, line) => sum + line.length + 1, 0);
  box.focus();
  box.setSelectionRange(lengthOf(from - 1), lengthOf(to) - 1);
  box.scrollTop = (box.scrollHeight * (from - 2)) / lines.length;
}

function MyCluster() {
  const text = myClusterTexts(useLang());
  const box = useRef<HTMLTextAreaElement>(null);
  const [imported, setImported] = useState<Imported>();
  const [problem, setProblem] = useState<string>();
  const edits = useEdits(box);

  useEffect(() => {
    let lastLinkJson = '';
    const loadFromUrl = () => {
      const part = partInAddress(WIDGET_ID);
      if (JSON.stringify(part) === lastLinkJson) return;
      lastLinkJson = JSON.stringify(part);
      if (part.kind === 'absent') return;
      const cluster = part.kind === 'fields' ? decodeCluster(part.fields) : undefined;
      const isDecoded = typeof cluster === 'object';
      setProblem(isDecoded ? undefined : text(cluster === 'too-large' ? 'largeLink' : 'badLink'));
      setImported(isDecoded ? { cluster } : undefined);
      edits.settle();
    };
    loadFromUrl();
    const savedCluster = takeSavedCluster();
    if (savedCluster) setImported({ cluster: savedCluster });
    return onAddressChange(loadFromUrl);
  }, []);
  useLayoutEffect(() => imported && saveClusterOnLanguageSwitch(imported.cluster), [imported]);

  const show = (next: Imported | undefined, message?: string) => {
    writePart(WIDGET_ID, null);
    setImported(next);
    setProblem(message);
    edits.settle();
  };
  const edit = () => {
    setProblem(undefined);
    edits.compare();
  };
  const analyse = () => {
    const result = importCluster(box.current?.value ?? '');
    if (!result.ok) return show(undefined, refusalText(text, result.refusal));
    const { inventory, paste } = result;
    const isUnchanged = imported && JSON.stringify(imported.cluster.inventory) === JSON.stringify(inventory);
    const assumptions = isUnchanged ? imported.cluster.assumptions : defaultAssumptions(inventory);
    show({ cluster: { inventory, assumptions }, paste });
  };
  const clear = () => {
    if (box.current) box.current.value = '';
    box.current?.focus();
    show(undefined);
  };

  return (
    <div class="mc not-content" id={WIDGET_ID} data-pagefind-ignore>
      <PasteForm
        text={text}
        box={box}
        problem={problem}
        isChanged={edits.isChanged && imported !== undefined}
        onEdit={edit}
        onProblem={setProblem}
        onAnalyse={analyse}
        onClear={clear}
      />
      {imported ? (
        <div hidden={edits.isChanged}>
          <Report
            {...imported}
            onAssume={(assumptions) =>
              setImported({ ...imported, cluster: { ...imported.cluster, assumptions } })
            }
            onShowLines={(range) => box.current && selectLines(box.current, range)}
          />
        </div>
      ) : null}
    </div>
  );
}

export default withErrorBoundary(MyCluster);
