/**
 * The "My cluster" page, which analyses command output pasted from a real cluster. The pasted output never leaves the
 * page; only what is parsed from it is stored or put into links.
 */
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { Cluster } from '#my-cluster/assumptions.ts';
import { defaultAssumptions } from '#my-cluster/assumptions.ts';
import type { LineRange, Paste } from '#my-cluster/parse/paste.ts';
import { importCluster } from '#my-cluster/resolve/resolve.ts';
import { refusalText } from '#my-cluster/sentences/input-text.ts';
import { useConfirm } from '../../ui/controls/useConfirm.tsx';
import { onAddressChange, partInAddress, writePart } from '../../ui/frame/address.ts';
import { withErrorBoundary } from '../../ui/frame/ErrorBoundary.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import './my-cluster.css';
import { myClusterTexts } from '#my-cluster/sentences/texts.ts';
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
  /** The text of that paste. */
  readonly source?: string;
}

/** Whether the pasted text alone would not give this report again. */
const hasWork = (imported: Imported | undefined): boolean =>
  imported !== undefined && (!imported.paste || hasOwnAssumptions(imported));

const hasOwnAssumptions = ({ cluster }: Imported): boolean =>
  Object.entries(defaultAssumptions(cluster.inventory)).some(
    ([name, value]) => (Reflect.get(cluster.assumptions, name) ?? value) !== value,
  );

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
  const { askFirst, dialog } = useConfirm();
  const latest = useRef(imported);
  latest.current = imported;
  const lastLinkJson = useRef('');

  const dropLink = () => {
    writePart(WIDGET_ID, null);
    lastLinkJson.current = '';
  };
  const show = (next: Imported | undefined) => {
    setImported(next);
    setProblem(undefined);
    edits.settle();
  };
  const question = {
    title: text('discard.title'),
    warning: text('discard.report'),
    action: text('discard.replace'),
  };

  useEffect(() => {
    const loadFromUrl = () => {
      const part = partInAddress(WIDGET_ID);
      if (JSON.stringify(part) === lastLinkJson.current) return;
      lastLinkJson.current = JSON.stringify(part);
      if (part.kind === 'absent') return;
      const cluster = part.kind === 'fields' ? decodeCluster(part.fields) : undefined;
      if (typeof cluster !== 'object')
        return setProblem(text(cluster === 'too-large' ? 'largeLink' : 'badLink'));
      askFirst(hasWork(latest.current) && question, () => show({ cluster }), dropLink);
    };
    loadFromUrl();
    const savedCluster = takeSavedCluster();
    if (savedCluster) setImported({ cluster: savedCluster });
    return onAddressChange(loadFromUrl);
  }, []);
  useLayoutEffect(() => imported && saveClusterOnLanguageSwitch(imported.cluster), [imported]);

  const replace = (next: Imported | undefined) => {
    dropLink();
    show(next);
  };
  const edit = () => {
    setProblem(undefined);
    edits.compare();
  };
  const analyse = (mayDiscard: boolean) => {
    edits.compare();
    const source = box.current?.value ?? '';
    const result = importCluster(source);
    if (!result.ok) return setProblem(refusalText(text, result.refusal));
    const { inventory, paste } = result;
    const isUnchanged = imported && JSON.stringify(imported.cluster.inventory) === JSON.stringify(inventory);
    const assumptions = isUnchanged ? imported.cluster.assumptions : defaultAssumptions(inventory);
    askFirst(!mayDiscard && !isUnchanged && hasWork(imported) && question, () =>
      replace({ cluster: { inventory, assumptions }, paste, source }),
    );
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
        hasWorkInResult={hasWork(imported)}
        onAnalyse={() => analyse(false)}
        onExample={() => analyse(true)}
        onClear={() => replace(undefined)}
      />
      {dialog}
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
