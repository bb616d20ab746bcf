/** A lab on its own page: the workbench with the lab's guide. */

import { useMemo, useRef } from 'preact/hooks';
import type { Start } from '../../../course/start/start.ts';
import type { Lang } from '../../../i18n/language.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { withErrorBoundary } from '../../ui/frame/ErrorBoundary.tsx';
import { InlineMarkdown } from '../../ui/text/InlineMarkdown.tsx';
import { suggestInputMode } from '../../workbench/input-mode.ts';
import type { WorkbenchProps, WorkbenchView } from '../../workbench/props.ts';
import { openScene } from '../../workbench/scene/page-scenes.ts';
import type { AttemptStore } from '../../workbench/useExercise.ts';
import { Workbench } from '../../workbench/Workbench.tsx';
import type { Guide } from './guide.ts';
import type { LessonLink, StepLessons } from './guide-props.ts';
import { labTexts } from './texts.ts';
import { type LoadedLab, loadLab, useGuide } from './useGuide.ts';

/** Lets another page run its own exercise in this component. */
export interface LabHost {
  readonly load: () => Promise<LoadedLab>;
  readonly store: AttemptStore;
  /** Returns overrides for the workbench's props. */
  readonly workbench: (guide: Guide | undefined) => Partial<WorkbenchProps>;
}

interface Props {
  readonly lang: Lang;
  readonly id: string;
  /** The key under which the lab's state is stored in a link. */
  readonly name: string;
  readonly title: string;
  readonly goal: string;
  readonly start: Start;
  readonly hosts: readonly string[];
  readonly view: WorkbenchView;
  readonly firstPicture: WorkbenchProps['firstPicture'];
  readonly canBeOlder: boolean;
  readonly lesson: LessonLink;
  readonly lessons: StepLessons;
  readonly isGuided: boolean;
  readonly host?: LabHost;
}

function Lab({ id, goal, start, lesson, lessons, isGuided, host, ...workbench }: Props) {
  // Must run before the workbench reads the input mode preference.
  useMemo(() => isGuided && typeof document !== 'undefined' && suggestInputMode('click'), []);
  const { lang, name, hosts, canBeOlder } = workbench;
  const loading = useRef<ReturnType<typeof loadLab>>();
  const loadMore = () => {
    loading.current ??= host?.load() ?? loadLab(id, lang);
    return loading.current;
  };
  const scene = openScene(name, { scenario: start, lang, pace: 'paused', programs: 'on-demand', loadMore });
  const guideOptions = { scene, name, hosts, canBeOlder, session: hosts[0] ?? '', lessonPath: lesson.path };
  const { guide, LabGuide, link } = useGuide(loadMore, { ...guideOptions, store: host?.store });
  const text = labTexts(lang);
  const step = guide?.lab.steps[guide.view.value.openIndex];
  const front = guide?.paneSwitcher.front.value;
  return (
    <Workbench
      {...workbench}
      layout="page"
      scene={scene}
      back={lesson}
      link={link}
      conceal={guide?.hidesGuests ? 'guests' : guide?.isConcealed}
      highlight={step?.show}
      marksHighlight={step?.questions.length === 0}
      pane={front?.pane ?? 'terminal'}
      paneKey={front?.key ?? 0}
      isGuided
      offersInputMode
      confirmReset={{
        title: text('restart.title'),
        warning: text('restart.warning'),
        action: text('restart'),
      }}
      menu={(close: () => void) => (
        <Button
          disabled={!guide?.step}
          onClick={() => {
            guide?.resetStep();
            close();
          }}
        >
          {text('reset')}
        </Button>
      )}
      ownsClock
      {...host?.workbench(guide)}
      guide={
        LabGuide && guide?.view.value.isReady ? (
          <LabGuide lang={lang} guide={guide} scene={scene} lesson={lesson} lessons={lessons} />
        ) : (
          <>
            <p>
              <InlineMarkdown text={goal} />
            </p>
            <p role="status">{text('loading')}</p>
          </>
        )
      }
    />
  );
}

export default withErrorBoundary(Lab);
