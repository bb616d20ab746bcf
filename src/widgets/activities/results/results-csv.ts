/** The results table as CSV: a row for each hand-in, and a group of columns for each task. */
import type { AssignedTask } from '#course/assignment/assignment.ts';
import { type CsvCell, writeCsv } from '#course/assignment/csv.ts';
import { plainText } from '#course/assignment/plain-text.ts';
import type { ReceivedHandIn } from '#course/assignment/received.ts';
import type { TaskResult } from '#course/assignment/result.ts';
import { type Grades, isAttempt, metCount, type Row, scoreOf } from '#course/assignment/table.ts';
import type { Lang } from '#i18n/language.ts';
import { helpText, isQuestionTask, noteTexts, type ResultsTexts, resultsTexts, taskTitle } from './texts.ts';

const PERSON_COLUMNS = ['name', 'time', 'file', 'namesake', 'passed', 'checked'] as const;

const asSentence = (note: string): string => (/[.!?…]["“”]?$/.test(note) ? note : `${note}.`);

const TASK_CELLS = {
  met: (result) => (isAttempt(result) ? metCount(result) : undefined),
  total: (result) => (isAttempt(result) ? result.items.length : undefined),
  help: (result, text) => (isAttempt(result) ? helpText(text, result.help) : undefined),
  harms: (result) => (isAttempt(result) ? result.harms?.length : undefined),
  notes: (result, text) =>
    [...(result.harms ?? []).map((harm) => plainText(harm.text)), ...noteTexts(text, result)]
      .map(asSentence)
      .join(' '),
} satisfies Record<string, (result: TaskResult, text: ResultsTexts) => CsvCell>;

function columnsOf(task: AssignedTask): readonly (keyof typeof TASK_CELLS)[] {
  if (task.kind === 'lesson') return [];
  return isQuestionTask(task) ? ['met', 'total', 'notes'] : ['met', 'total', 'help', 'harms', 'notes'];
}

export function resultsCsv(
  lang: Lang,
  tasks: readonly AssignedTask[],
  rows: readonly Row[],
  gradesOf: (received: ReceivedHandIn) => Grades,
): string {
  const text = resultsTexts(lang);
  const taskHeadings = (task: AssignedTask) =>
    (['status', ...columnsOf(task)] as const).map((column) => {
      const isCount = column === 'met' || column === 'total';
      const key =
        isCount && isQuestionTask(task) ? (`csv.${column}.questions` as const) : (`csv.${column}` as const);
      return `${taskTitle(tasks, task)}: ${text(key)}`;
    });
  const taskCells = (task: AssignedTask, result: TaskResult | undefined) => [
    text(`status.${result?.status ?? 'not-graded'}`),
    ...columnsOf(task).map((column) => result && TASK_CELLS[column](result, text)),
  ];
  const cellsOf = ({ received, hasNamesake }: Row): readonly CsvCell[] => {
    const grades = gradesOf(received);
    const score = scoreOf(tasks, grades);
    return [
      plainText(received.name),
      new Date(received.handedInAt),
      plainText(received.fileName),
      hasNamesake ? text('csv.yes') : undefined,
      score?.passed,
      score?.total,
      ...tasks.flatMap((task) => taskCells(task, grades.get(task.id))),
    ];
  };
  const headings = [...PERSON_COLUMNS.map((column) => text(`csv.${column}`)), ...tasks.flatMap(taskHeadings)];
  return writeCsv([headings, ...rows.map(cellsOf)], lang);
}
