/** The course and assignment content needed for grading, as plain data that a page can post to the worker. */
import type { Lang } from '#i18n/language.ts';
import type { CompiledExercise } from '../../exercise/compile.ts';
import type { Exercise } from '../../exercise/exercise.ts';
import type { ExerciseFile } from '../../exercise/schema.ts';
import type { Wording } from '../../exercise/sentence.ts';
import type { LocalQuestion } from '../../quiz/local-question.ts';
import type { Start } from '../../start/start.ts';
import type { HandIn } from '../hand-in.ts';
import type { TaskResult } from '../result.ts';

/** A step of a paper lab, which has only questions and no cluster. */
export interface PaperStep {
  readonly id: string;
  readonly questions: readonly LocalQuestion[];
}

export interface PaperLab extends Pick<Exercise, 'id' | 'revision'> {
  readonly steps: readonly PaperStep[];
}

export function paperSteps({ steps }: Pick<Exercise, 'steps'>): readonly PaperStep[] {
  return steps.map(({ id, questions }) => ({ id, questions: questions.map(({ ask }) => ask()) }));
}

export type TaskMaterial =
  | { readonly kind: 'lesson' }
  /** A task that this version of the course cannot grade. */
  | { readonly kind: 'unknown' }
  | {
      readonly kind: 'lab';
      readonly start: Start;
      readonly compiled: CompiledExercise;
      readonly sentences: Wording['sentences'];
    }
  | { readonly kind: 'paper'; readonly revision: number; readonly steps: readonly PaperStep[] }
  | {
      readonly kind: 'drill';
      readonly start: Start;
      readonly compiled: CompiledExercise;
      readonly cause: number;
      readonly seed: number;
    }
  | {
      readonly kind: 'exercise';
      readonly start: Start | undefined;
      readonly file: ExerciseFile;
      readonly lang: Lang;
      readonly sentences: Wording['sentences'];
    }
  /** `unknown` is the number of the drawn questions that the course does not have. */
  | {
      readonly kind: 'quiz' | 'exam';
      readonly questions: readonly LocalQuestion[];
      readonly unknown: number;
    };

export type MaterialOf<Kind extends TaskMaterial['kind']> = TaskMaterial & { readonly kind: Kind };

/** The material for every task, in the order of the assignment. */
export type GradingMaterial = readonly (TaskMaterial & { readonly id: string })[];

export interface GradeRequest {
  readonly material: GradingMaterial;
  readonly handIns: readonly HandIn[];
}

/** One result from the grading worker: one task of one hand-in. */
export interface GradePart {
  /** The hand-in's index in `GradeRequest.handIns`. */
  readonly handIn: number;
  readonly result: TaskResult;
}

/** A task result without the fields copied from the request. */
export type TaskVerdict = Omit<TaskResult, 'task' | 'help'>;
