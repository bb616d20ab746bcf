/**
 * Runs a shared or assigned exercise with steps and a cluster in the lab workbench. A drill (a troubleshooting
 * exercise) hides the cluster's state until it is solved.
 */
import { useEffect, useMemo } from 'preact/hooks';
import type { Exercise } from '#course/exercise/exercise.ts';
import type { Start } from '#course/start/start.ts';
import { specOf } from '#shell/on-demand.ts';
import type { WorkbenchProps } from '../../workbench/props.ts';
import { openScene } from '../../workbench/scene/page-scenes.ts';
import { ServerRoom } from '../drill/ServerRoom.tsx';
import Lab, { type LabHost } from '../lab/Lab.tsx';
import type { LabController } from '../lab/lab-controller.ts';
import type { LoadedLab } from '../lab/session.ts';
import * as parts from '../lab/task-pane-parts.ts';
import { DrillAccess } from './DrillAccess.tsx';
import type { ExercisePageContext } from './page-context.ts';
import { StepsVerdict, useOwnVerdict } from './StepsVerdict.tsx';
import { StepsStore } from './saved-attempt.ts';
import { NextLink, Note } from './TaskPaneExtras.tsx';
import { sharedTexts } from './texts.ts';

interface Props {
  readonly setting: ExercisePageContext;
  readonly lab: Exercise;
  readonly start: Start;
}

let visits = 0;

function createLabHost({ setting, lab, start }: Props) {
  const { lang, attempt, link } = setting;
  // Returning to an exercise within the page must load the saved attempt, not reuse the scene of the earlier visit.
  const name = `exercise-${++visits}`;
  const scene = openScene(name, { scenario: start, lang, pace: 'paused', programs: 'on-demand' });
  const store = new StepsStore(attempt, lab, scene);
  const cluster = specOf(start.cluster);
  const serverRoomIncident = { start: { cluster }, deadNode: undefined };
  const isDrill = lab.kind !== 'lab';
  const LabTaskPane: LoadedLab['LabTaskPane'] = (props) => {
    const verdict = useOwnVerdict(lab, start, store.finished);
    const ending = {
      title: verdict?.result === 'harmed' ? sharedTexts(lang)('verdict.harmed') : undefined,
      content: (
        <>
          <StepsVerdict verdict={verdict} />
          <p>{setting.ending}</p>
        </>
      ),
      actions: <NextLink setting={setting} />,
    };
    return (
      <>
        <Note setting={setting} />
        <parts.LabTaskPane
          {...props}
          ending={ending}
          openVerdict={verdict?.status === 'passed' ? undefined : <StepsVerdict verdict={verdict} />}
          extra={isDrill && <DrillAccess {...props} cluster={cluster} />}
        />
      </>
    );
  };
  const drillWorkbenchProps = (controller: LabController | undefined): Partial<WorkbenchProps> => {
    const isUnsolved = controller?.view.value.stepIndex !== lab.steps.length;
    return {
      conceal: isUnsolved,
      picture: isUnsolved ? (
        <ServerRoom key={scene.runs.value} scene={scene} incident={serverRoomIncident} />
      ) : undefined,
      pane: 'terminal',
      highlight: [],
    };
  };
  const host: LabHost = {
    load: async () => ({ ...parts, lab, LabTaskPane, recordEvents: () => (event) => store.report(event) }),
    store,
    workbench: (controller) => ({ link, ...(isDrill && drillWorkbenchProps(controller)) }),
  };
  return { name, scene, host, hosts: cluster.hosts.map((one) => one.name) };
}

export function PlayedLab(props: Props) {
  const { setting, lab, start } = props;
  const { scene, ...labProps } = useMemo(() => createLabHost(props), []);
  useEffect(() => () => scene.setPace('paused'), []);
  return (
    <Lab
      {...labProps}
      lang={setting.lang}
      id={lab.id}
      title={lab.title}
      goal={lab.intro}
      start={start}
      view={lab.view ?? 'cluster'}
      canBeOlder={false}
      lesson={{ ...setting.back, path: setting.back.href }}
      lessons={setting.lessons}
      isGuided={lab.kind === 'lab' && lab.guided === true}
    />
  );
}
