/** The part of a link that opens a quiz question of an own deck on the audience's page. */
import { fragmentTo, parseFragment, readPart, trimPunctuation } from '#widgets/ui/frame/fragment.ts';

const PART = 'question';

export interface LinkedQuestion {
  readonly key: string;
  /** The number on the question's slide. */
  readonly number: number;
}

export const questionFragment = ({ key, number }: LinkedQuestion): string =>
  fragmentTo(PART, { number: String(number), key });

/** Returns undefined if the fragment names no question, and `damaged` if it names one in part. */
export function questionInFragment(hash: string): LinkedQuestion | 'damaged' | undefined {
  const part = readPart(parseFragment(trimPunctuation(hash)), PART);
  if (part.kind !== 'fields') return part.kind === 'damaged' ? 'damaged' : undefined;
  const { key, number = '' } = part.fields;
  return key && /^\d+$/.test(number) ? { key, number: Number(number) } : 'damaged';
}
