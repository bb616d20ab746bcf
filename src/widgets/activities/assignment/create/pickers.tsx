/** The forms for adding a lesson, lab, drill, quiz or exam to an assignment. */
import { Plus } from 'lucide-preact';
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import type { TaskChoice } from '#course/assignment/choice.ts';
import type { TrainerSyllabus } from '#course/assignment/syllabus.ts';
import { EXAM_SIZE } from '#course/exam/blueprint.ts';
import { PASS_PERCENT } from '#course/progress/progress.ts';
import type { Lang } from '#i18n/language.ts';
import { Button } from '../../../ui/controls/Button.tsx';
import { Select } from '../../../ui/controls/Select.tsx';
import { useLang } from '../../../ui/frame/lang.ts';
import { assignmentTexts } from '../texts.ts';
import { createAssignmentTexts } from './texts.ts';

interface Props {
  readonly syllabus: TrainerSyllabus;
  readonly onChoose: (choice: TaskChoice) => void;
}

interface FormProps {
  readonly onAdd: () => void;
  readonly children: ComponentChildren;
}

export function AddForm({ onAdd, children }: FormProps) {
  const lang = useLang();
  return (
    <form
      class="assignment-stack"
      onSubmit={(event) => {
        event.preventDefault();
        onAdd();
      }}
    >
      {children}
      <div>
        <Button type="submit">
          <Plus /> {createAssignmentTexts(lang)('add')}
        </Button>
      </div>
    </form>
  );
}

const withMinutes = (lang: Lang, title: string, minutes: number) =>
  `${title} (${assignmentTexts(lang)('minutes', { minutes })})`;

export function LessonPicker({ syllabus: { lessons }, onChoose }: Props) {
  const lang = useLang();
  const [lesson, setLesson] = useState(lessons[0]?.id ?? '');
  return (
    <AddForm onAdd={() => onChoose({ kind: 'lesson', lesson })}>
      <Select
        id="composer-lesson"
        label={assignmentTexts(lang)('kind.lesson')}
        hint={createAssignmentTexts(lang)('lessonHint')}
        options={lessons.map(({ id, title, minutes }) => ({
          value: id,
          label: withMinutes(lang, title, minutes),
        }))}
        value={lesson}
        onChange={setLesson}
      />
    </AddForm>
  );
}

export function LabPicker({ syllabus: { labs }, onChoose }: Props) {
  const lang = useLang();
  const [lab, setLab] = useState(labs[0]?.id ?? '');
  return (
    <AddForm onAdd={() => onChoose({ kind: 'lab', lab })}>
      <Select
        id="composer-lab"
        label={assignmentTexts(lang)('kind.lab')}
        options={labs.map(({ id, place, title, minutes }) => ({
          value: id,
          label: withMinutes(lang, place ? `${place} · ${title}` : title, minutes),
        }))}
        value={lab}
        onChange={setLab}
      />
    </AddForm>
  );
}

const BY_NUMBER = '#';
const ANY = '';

/**
 * The form for adding a troubleshooting drill: by its ticket (the symptom) and cause, or by a case number that
 * encodes both.
 */
export function DrillPicker({ syllabus: { tickets }, onChoose }: Props) {
  const text = createAssignmentTexts(useLang());
  const [{ ticket, drill }, setChosen] = useState({ ticket: tickets[0]?.id ?? BY_NUMBER, drill: ANY });
  const [number, setNumber] = useState('');
  const selectedTicket = tickets.find(({ id }) => id === ticket);
  const choice: TaskChoice = selectedTicket
    ? { kind: 'drill', ticket, drill: drill === ANY ? undefined : drill }
    : { kind: 'case', number };
  return (
    <AddForm onAdd={() => onChoose(choice)}>
      <Select
        id="composer-ticket"
        label={text('ticket')}
        options={[
          ...tickets.map(({ id, title }) => ({ value: id, label: title })),
          { value: BY_NUMBER, label: text('byNumber') },
        ]}
        value={ticket}
        onChange={(id) => setChosen({ ticket: id, drill: ANY })}
      />
      {selectedTicket ? (
        <Select
          id="composer-cause"
          label={text('cause')}
          hint={text('causeHint')}
          options={[
            { value: ANY, label: text('randomCause') },
            ...selectedTicket.drills.map((id, at) => ({ value: id, label: selectedTicket.causes[at] ?? id })),
          ]}
          value={drill}
          onChange={(id) => setChosen({ ticket, drill: id })}
        />
      ) : (
        <label class="field">
          <span class="field-label">{text('caseNumber')}</span>
          <input
            class="input"
            inputMode="numeric"
            autocomplete="off"
            value={number}
            onInput={(event) => setNumber(event.currentTarget.value)}
          />
        </label>
      )}
    </AddForm>
  );
}

export function QuizPicker({ syllabus: { parts, modules }, onChoose }: Props) {
  const lang = useLang();
  const text = createAssignmentTexts(lang);
  const [chosen, setChosen] = useState(parts[0]?.id ?? ANY);
  const choice: TaskChoice = parts.some(({ id }) => id === chosen)
    ? { kind: 'part', part: chosen }
    : { kind: 'quiz', module: chosen === ANY ? undefined : chosen };
  return (
    <AddForm onAdd={() => onChoose(choice)}>
      <Select
        id="composer-quiz"
        label={text('part')}
        hint={`${text('quizHint')} ${assignmentTexts(lang)('passMark', { pass: PASS_PERCENT })}`}
        options={[
          ...parts.map(({ id, title }) => ({ value: id, label: title })),
          { value: ANY, label: text('allParts') },
          ...modules.map(({ id, title }) => ({ value: id, label: title, group: text('modules') })),
        ]}
        value={chosen}
        onChange={setChosen}
      />
    </AddForm>
  );
}

export function ExamPicker({ onChoose }: Props) {
  const lang = useLang();
  return (
    <AddForm onAdd={() => onChoose({ kind: 'exam' })}>
      <p>{createAssignmentTexts(lang)('examHint', { count: EXAM_SIZE })}</p>
    </AddForm>
  );
}
