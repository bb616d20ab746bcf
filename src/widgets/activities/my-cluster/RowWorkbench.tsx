/** A row of the report in the workbench. It opens over the page, so the user's names reach neither address nor storage. */
import { useCallback, useEffect, useMemo, useRef } from 'preact/hooks';
import type { Cluster } from '../../../course/inspect/inventory.ts';
import type { Row } from '../../../course/inspect/report/types.ts';
import { guestLabel, nameList } from '../../../course/inspect/sentences/names.ts';
import { rowText } from '../../../course/inspect/sentences/row-text.ts';
import { differencesOf } from '../../../course/inspect/twin/differences.ts';
import { failureRun } from '../../../course/inspect/twin/failure-run.ts';
import { SIMULATED_GUESTS_MAX } from '../../../course/inspect/twin/guests.ts';
import type { Lang } from '../../ui/frame/texts.ts';
import type { ClusterView } from '../../workbench/picture/view.ts';
import { openScene } from '../../workbench/scene/page-scenes.ts';
import { deskOf } from '../../workbench/terminal/desk.ts';
import { useCloseOnBack } from '../../workbench/useCloseOnBack.ts';
import { Workbench } from '../../workbench/Workbench.tsx';
import { withGuestNames } from './named-guests.ts';
import { Statements } from './Statements.tsx';
import { myClusterTexts } from './texts.ts';

const NAME = 'my-cluster-workbench';

interface Props {
  readonly lang: Lang;
  readonly cluster: Cluster;
  readonly row: Row;
  readonly onClose: () => void;
}

/** The node with the failed disk, or else one that keeps running. */
function hostToWatch({ failure: { kind, node } }: Row, hosts: readonly string[]): string {
  return (kind === 'disk' ? node : hosts.find((host) => host !== node)) ?? hosts[0] ?? '';
}

export function RowWorkbench({ lang, cluster, row, onClose }: Props) {
  const text = myClusterTexts(lang);
  const dialog = useRef<HTMLDialogElement>(null);
  useCloseOnBack(() => dialog.current?.close());
  const run = useMemo(() => failureRun(cluster, row.failure), [row]);
  const differences = useMemo(() => differencesOf(cluster, row), [row]);
  const scene = openScene(NAME, { scenario: run.scenario, lang, pace: '10' });
  const hosts = cluster.inventory.nodes.map(({ name }) => name);
  const adaptPicture = useCallback(
    (view: ClusterView) => withGuestNames(view, cluster.inventory.guests),
    [cluster],
  );
  const play = async () => {
    await scene.play(run);
    if (!dialog.current?.open) return;
    deskOf(scene, hosts).choose(hostToWatch(row, hosts));
    scene.setPace('10');
  };
  useEffect(() => {
    dialog.current?.showModal();
    void play();
    return () => {
      scene.cancel();
      scene.setPace('paused');
    };
  }, [run]);
  const { title, detail, quorum, effects } = rowText(text, cluster.inventory, row);
  const quorumStatement = quorum ? [{ ...quorum, text: `${text('column.quorum')}: ${quorum.text}` }] : [];
  const heading = text('bench.title', { failure: title });
  return (
    <dialog
      ref={dialog}
      class="mc-bench"
      aria-label={heading}
      onClose={onClose}
      // In the terminal, Escape belongs to the shell.
      onCancel={(event) =>
        document.activeElement?.closest('[data-pane="terminal"]') && event.preventDefault()
      }
    >
      <Workbench
        {...{ lang, scene, adaptPicture }}
        name={NAME}
        hosts={hosts}
        title={heading}
        layout="embedded"
        pane="cluster"
        onReset={play}
        onClose={() => dialog.current?.close()}
        guide={
          <div class="wb-prose">
            <p>
              <b>{title}</b> {detail}
            </p>
            <p>{text('bench.expect')}</p>
            <Statements statements={[...quorumStatement, ...effects]} />
            {differences.map(({ code, guests }) => (
              <p key={code}>
                {text(`bench.differs.${code}`, {
                  guests: nameList(text, guests.map(guestLabel), 6),
                  max: SIMULATED_GUESTS_MAX,
                })}
              </p>
            ))}
            <p>{text('bench.hint')}</p>
          </div>
        }
      />
    </dialog>
  );
}
