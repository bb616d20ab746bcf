/**
 * Replays one failure (a row of the "My cluster" report) in the workbench. It opens as a dialog, so that names from
 * the user's cluster never reach the URL or storage.
 */
import { useCallback, useEffect, useMemo, useRef } from 'preact/hooks';
import type { Cluster } from '#my-cluster/assumptions.ts';
import type { Row } from '#my-cluster/report/types.ts';
import { guestLabel, nameList } from '#my-cluster/sentences/names.ts';
import { rowText } from '#my-cluster/sentences/row-text.ts';
import { myClusterTexts } from '#my-cluster/sentences/texts.ts';
import { differencesOf } from '#my-cluster/simulated-copy/differences.ts';
import { failureRun } from '#my-cluster/simulated-copy/failure-run.ts';
import { SIMULATED_GUESTS_MAX } from '#my-cluster/simulated-copy/guests.ts';
import { useLang } from '../../ui/frame/lang.ts';
import type { ClusterView } from '../../workbench/picture/view.ts';
import { openScene } from '../../workbench/scene/page-scenes.ts';
import { terminalControllerOf } from '../../workbench/terminal/terminal-controller.ts';
import { WorkbenchDialog } from '../../workbench/WorkbenchDialog.tsx';
import { withGuestNames } from './named-guests.ts';
import { Statements } from './Statements.tsx';

const NAME = 'my-cluster-workbench';

interface Props {
  readonly cluster: Cluster;
  readonly row: Row;
  readonly onClose: () => void;
}

/** Returns the node whose terminal to open: the one with the failed disk, or else one that keeps running. */
function hostToWatch({ failure: { kind, node } }: Row, hosts: readonly string[]): string {
  return (kind === 'disk' ? node : hosts.find((host) => host !== node)) ?? hosts[0] ?? '';
}

export function RowWorkbench({ cluster, row, onClose }: Props) {
  const lang = useLang();
  const text = myClusterTexts(lang);
  const isClosed = useRef(false);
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
    scene.guard.release();
    if (isClosed.current) return;
    terminalControllerOf(scene, hosts).choose(hostToWatch(row, hosts));
    scene.setPace('10');
  };
  useEffect(() => {
    isClosed.current = false;
    void play();
    return () => {
      isClosed.current = true;
      scene.guard.release();
      scene.cancel();
      scene.setPace('paused');
    };
  }, [run]);
  const { title, detail, quorum, effects } = rowText(text, cluster.inventory, row);
  const quorumStatement = quorum ? [{ ...quorum, text: `${text('column.quorum')}: ${quorum.text}` }] : [];
  const heading = text('bench.title', { failure: title });
  return (
    <WorkbenchDialog
      scene={scene}
      adaptPicture={adaptPicture}
      onClose={onClose}
      name={NAME}
      hosts={hosts}
      title={heading}
      pane="cluster"
      onReset={play}
      taskPane={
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
  );
}
