/** The workbench of one drill. The picture and the timeline stay hidden until the ticket is closed. */
import { useMemo } from 'preact/hooks';
import type { DrillCase } from '../../../course/drill/case-number.ts';
import type { Incident } from '../../../course/drill/incident.ts';
import { pagePath } from '../../ui/frame/page-path.ts';
import type { Lang } from '../../ui/frame/texts.ts';
import { openScene } from '../../workbench/scene/page-scenes.ts';
import { Workbench } from '../../workbench/Workbench.tsx';
import { casePath } from './cases.ts';
import { DebriefView, type LessonLinks } from './DebriefView.tsx';
import './drill.css';
import { ServerRoom } from './ServerRoom.tsx';
import { TicketView } from './TicketView.tsx';
import { drillTexts } from './texts.ts';
import { useAttempt } from './useAttempt.ts';

interface Props {
  readonly lang: Lang;
  readonly drillCase: DrillCase;
  readonly incident: Incident;
  readonly lessons: LessonLinks;
}

export function DrillDesk({ lang, drillCase, incident, lessons }: Props) {
  const text = drillTexts(lang);
  const { number } = drillCase;
  const name = `drill-${number}`;
  const scene = openScene(name, { scenario: incident.start, lang });
  const attempt = useAttempt(drillCase, incident, scene);
  const debrief = attempt.debrief.value;
  const hosts = useMemo(() => incident.start.cluster.hosts.map((host) => host.name), [incident]);
  const shared = { lang, drillCase, incident, attempt };
  return (
    <Workbench
      {...{ lang, name, scene, hosts }}
      layout="page"
      title={text('case', { number })}
      back={{ href: pagePath(lang, 'drills'), label: text('queue') }}
      link={() => `${location.origin}${casePath(lang, number)}`}
      conceal={!debrief}
      picture={debrief ? undefined : <ServerRoom key={scene.runs.value} {...{ lang, incident, scene }} />}
      onReset={() => void attempt.restart()}
      guide={
        debrief ? (
          <DebriefView {...shared} {...{ debrief, lessons }} />
        ) : (
          <TicketView {...shared} scene={scene} />
        )
      }
    />
  );
}
