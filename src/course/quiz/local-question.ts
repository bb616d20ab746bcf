/** A question in one language, ready to show and grade. Plain data, so that it can be embedded in a page. */

import type { Lang, Translated } from '#i18n/language.ts';
import type { AskedCase, FamilyId } from './pictures/family.ts';
import type { Question } from './question.ts';
import type { AnswerUnit } from './unit.ts';

type Option = Extract<Question, { options: unknown }>['options'][number];

export interface LocalOption {
  readonly text: string;
  readonly right: boolean;
  readonly why: string;
}

/** The section of a lesson that teaches the answer. */
export interface LessonAnchor {
  /** The lesson's page below the language root. */
  readonly slug: string;
  /** Number and title of the lesson, and the heading if there is an anchor. */
  readonly name: string;
}

interface Common {
  /** For a question of the bank, its key (`key.ts`). */
  readonly id: string;
  readonly lesson: string;
  /** The lesson heading that covers the answer: `#anchor`, or '' for the top of the lesson. */
  readonly anchor: string;
  readonly question: string;
  readonly place?: LessonAnchor;
  /** Fragment of a link that plays the situation in the sandbox. */
  readonly watch?: string;
}

interface Picture extends AskedCase {
  readonly type: 'picture';
  readonly family: FamilyId;
  readonly facts: unknown;
  /** The case that differs in the one fact that decides. */
  readonly twin?: { readonly key: string; readonly label: string };
}

export type PictureQuestion = Common & Picture;

export type LocalQuestion = Common &
  (
    | Picture
    | { readonly type: 'single' | 'multiple'; readonly options: readonly LocalOption[] }
    | { readonly type: 'read-output'; readonly output: string; readonly options: readonly LocalOption[] }
    | {
        readonly type: 'numeric';
        readonly value: number;
        /** The unit of the answer, or '' for a bare number. */
        readonly unit: AnswerUnit | '';
        /** The largest accepted deviation, in `unit`. */
        readonly tolerance: number;
        readonly why: string;
        readonly typical: readonly { readonly value: number; readonly why: string }[];
      }
    | {
        readonly type: 'order';
        /** The items to sort, in the correct order. */
        readonly items: readonly { readonly text: string; readonly why: string }[];
        readonly why: string;
      }
    | {
        readonly type: 'match';
        readonly pairs: readonly { readonly left: string; readonly right: string; readonly why: string }[];
        readonly why: string;
      }
  );

type BodyOf<Whole> = Whole extends Question ? Omit<Whole, 'source' | 'slide'> : never;

/** A question without its source references. */
export type QuestionBody = BodyOf<Question>;

/** Localises a question. */
export function localQuestion(question: QuestionBody, lang: Lang): LocalQuestion {
  const translate = (text: Translated): string => text[lang];
  const explained = (part: Translated & { why: Translated }) => ({
    text: part[lang],
    why: translate(part.why),
  });
  const { id, lesson, read, watch } = question;
  const common = {
    id,
    lesson,
    anchor: read?.[lang] ?? '',
    question: translate(question.question),
    ...(watch ? { watch } : {}),
  };
  switch (question.type) {
    case 'single':
    case 'multiple':
      return { ...common, type: question.type, options: localOptions(question.options, lang) };
    case 'read-output': {
      const { type, output, options } = question;
      return { ...common, type, output: output.trimEnd(), options: localOptions(options, lang) };
    }
    case 'numeric': {
      const { value, unit = '', tolerance } = question.answer;
      const typical = (question.errors ?? []).map((error) => ({
        value: error.value,
        why: translate(error.why),
      }));
      return {
        ...common,
        type: question.type,
        value,
        unit,
        tolerance,
        why: translate(question.why),
        typical,
      };
    }
    case 'order':
      return {
        ...common,
        type: question.type,
        items: question.items.map(explained),
        why: translate(question.why),
      };
    case 'match': {
      const pairs = question.pairs.map(({ left, right, why }) => ({
        left: translate(left),
        right: translate(right),
        why: translate(why),
      }));
      return { ...common, type: question.type, pairs, why: translate(question.why) };
    }
  }
}

function localOptions(options: readonly Option[], lang: Lang): readonly LocalOption[] {
  return options.map((option) => ({
    text: option[lang],
    right: option.right === true,
    why: (option.right ? option.why : (option.whyNot ?? option.why))[lang],
  }));
}
