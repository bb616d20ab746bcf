/** Export, import and deletion of the saved progress. */
import { Download, Trash2 } from 'lucide-preact';
import { useRef, useState } from 'preact/hooks';
import type { TicketEntry } from '#course/drill/tickets.ts';
import type { ModuleLesson } from '#course/progress/added-lessons.ts';
import { FILE_MEGABYTES_MAX } from '#course/progress/file.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { Confirm } from '../../ui/controls/Confirm.tsx';
import { withErrorBoundary } from '../../ui/frame/ErrorBoundary.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import { useProgress } from '../../ui/progress/useProgress.ts';
import './backup.css';
import { FileDrop } from '../../ui/files/FileDrop.tsx';
import { pagePath } from '../../ui/frame/page-path.ts';
import { useGrader } from '../grading/useGrader.ts';
import {
  deleteAll,
  exportProgress,
  importProgress,
  type Outcome,
  type PendingImport,
  readImport,
} from './backup-actions.ts';
import { ImportPreview } from './ImportPreview.tsx';
import { importTexts } from './import-texts.ts';
import { progressTexts } from './texts.ts';

/** The page that opens each other kind of Quorate file, linked when such a file is imported by mistake. */
const PAGES = {
  'hand-in': 'trainer/results',
  assignment: 'assignment',
  exercise: 'exercise',
  'exercise-draft': 'trainer/exercise',
  'assignment-draft': 'trainer/assignment',
  deck: 'presenter/builder',
} as const;

function Message({ outcome }: { readonly outcome: Outcome }) {
  const lang = useLang();
  const text = importTexts(lang);
  if (outcome.code === 'otherKind')
    return (
      <>
        {text(`found.${outcome.found}`)}{' '}
        <a href={pagePath(lang, PAGES[outcome.found])}>{text(`open.${outcome.found}`)}</a>
      </>
    );
  const { code, count = 0 } = outcome;
  if (code === 'cancelled' || code === 'several' || code === 'comparing' || code === 'ungraded')
    return <>{text(code)}</>;
  return <>{progressTexts(lang)(`said.${code}`, { limit: FILE_MEGABYTES_MAX, count })}</>;
}

interface Props {
  readonly tickets: readonly TicketEntry[];
  /** The lessons of each module that has an added one. */
  readonly modules: readonly (readonly ModuleLesson[])[];
}

function Backup({ tickets, modules }: Props) {
  const text = progressTexts(useLang());
  const { record, isLoaded } = useProgress();
  const [outcome, setOutcome] = useState<Outcome>();
  const [isConfirmingDelete, setConfirmingDelete] = useState(false);
  const [pending, setPending] = useState<PendingImport>();
  const grader = useGrader(tickets);
  const chosen = useRef<readonly File[]>();
  const onFiles = async (files: readonly File[]) => {
    chosen.current = files;
    const grade: typeof grader = (...work) => {
      setOutcome({ code: 'comparing' });
      return grader(...work);
    };
    const read = await readImport(files, { modules, grade });
    if (chosen.current !== files) return;
    setOutcome('code' in read ? read : undefined);
    setPending('code' in read ? undefined : read);
  };
  return (
    <div class="backup not-content" data-pagefind-ignore>
      <p class="backup-advice">{text('eviction')}</p>
      <fieldset class="button-row" disabled={!isLoaded} aria-label={text('backup')}>
        <Button onClick={() => setOutcome(exportProgress())}>
          <Download /> {text('export')}
        </Button>
        <Button onClick={() => setConfirmingDelete(true)}>
          <Trash2 /> {text('delete')}
        </Button>
      </fieldset>
      <FileDrop label={text('import')} accept=".json,application/json,text/plain" onFiles={onFiles} />
      <p role="status" data-error={outcome?.isError}>
        {outcome ? <Message outcome={outcome} /> : ''}
      </p>
      {pending ? (
        <ImportPreview
          pending={pending}
          record={record}
          onClose={(isConfirmed) => {
            setOutcome(isConfirmed ? importProgress(pending) : { code: 'cancelled' });
            setPending(undefined);
          }}
        />
      ) : null}
      {isConfirmingDelete ? (
        <Confirm
          text={text}
          title={text('deleteTitle')}
          warning={text('deleteWarning')}
          action={text('deleteConfirm')}
          onAnswer={(isSure) => {
            if (isSure) setOutcome(deleteAll());
            setConfirmingDelete(false);
          }}
        />
      ) : null}
    </div>
  );
}

export default withErrorBoundary(Backup);
