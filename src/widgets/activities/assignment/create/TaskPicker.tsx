/** The panel for adding tasks to an assignment: the trainer selects a kind of task and fills in its form. */
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import type { NewTask, TrainerSyllabus } from '#course/assignment/syllabus.ts';
import { Choice } from '../../../ui/controls/Choice.tsx';
import { useLang } from '../../../ui/frame/lang.ts';
import { assignmentTexts } from '../texts.ts';
import { ExercisePicker } from './ExercisePicker.tsx';
import { taskFromChoice } from './new-task.ts';
import { DrillPicker, ExamPicker, LabPicker, LessonPicker, QuizPicker } from './pickers.tsx';
import { createAssignmentTexts } from './texts.ts';

const KINDS = ['lesson', 'lab', 'drill', 'exercise', 'quiz', 'exam'] as const;

const PICKERS = {
  lesson: LessonPicker,
  lab: LabPicker,
  drill: DrillPicker,
  quiz: QuizPicker,
  exam: ExamPicker,
};

interface Props {
  readonly syllabus: TrainerSyllabus;
  /** Receives the new tasks. A string in place of a task is an error message. */
  readonly onTasks: (tasks: readonly (NewTask | string)[]) => void;
  readonly children: ComponentChildren;
}

export function TaskPicker({ syllabus, onTasks, children }: Props) {
  const lang = useLang();
  const [kind, setKind] = useState<(typeof KINDS)[number]>('lesson');
  const Picker = kind === 'exercise' ? undefined : PICKERS[kind];
  return (
    <div class="assignment-panel assignment-stack">
      <Choice
        id="composer-kind"
        legend={createAssignmentTexts(lang)('addTask')}
        options={KINDS.map((value) => ({ value, label: assignmentTexts(lang)(`kind.${value}`) }))}
        value={kind}
        onChange={setKind}
      />
      {Picker ? (
        <Picker
          syllabus={syllabus}
          onChoose={async (choice) => onTasks([await taskFromChoice(lang, syllabus, choice)])}
        />
      ) : (
        <ExercisePicker onTasks={onTasks} />
      )}
      {children}
    </div>
  );
}
