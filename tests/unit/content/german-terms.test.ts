/** German texts agree on the gender and the wording of recurring terms. */
import { expect, it } from 'vitest';
import { filesAndExamples } from '../support/doc-examples.ts';

/** An article or adjective that only a masculine noun takes. The plural and compounds such as "vdev-Typ" do not match. */
const MASCULINE_VDEV =
  /\b(?:(?:de[rn]|k?einen|(?:jed|dies|welch)e[rn]|seinen|ihren)(?: [a-zäöüß]+e[nr]?)*|(?:k?ein|als)(?: [a-zäöüß]+e[nr])+|(?:neu|eigen|ganz)er) (?:special |\S+-)?vdev(?![\w-])/gi;

/** Replication runs, jobs and tasks are "fehlgeschlagen". */
const FAILED_RUN =
  /gescheiterte[nmrs]? \S*(?:lauf|läufe|job|task)|(?:lauf|läufe|job|task|replikation|migration) (?:ist |sind )?gescheitert/gi;

const files = filesAndExamples('{content,labs}/**/*.{mdx,mmd,json,yaml}').filter(
  ({ path }) => !/[\\/.](?:en|released|retired)[\\/.]/.test(path),
);

function findAll(pattern: RegExp): string[] {
  return files.flatMap(({ path, text }) => (text.match(pattern) ?? []).map((words) => `${path}: ${words}`));
}

it.each(['Jeder vdev', 'einen neuen vdev', 'der Special-vdev', 'ein eigener vdev', 'als neuen vdev'])(
  'recognises "%s" as masculine',
  (words) => expect(words.match(MASCULINE_VDEV)).toEqual([words]),
);

it.each(['ein neues vdev', 'im selben vdev', 'die Zahl der vdevs', 'der vdev-Baukasten'])(
  'accepts "%s"',
  (words) => expect(words.match(MASCULINE_VDEV)).toBeNull(),
);

it('finds no masculine "vdev"', () => expect(findAll(MASCULINE_VDEV)).toEqual([]));

it('finds no run or task that is "gescheitert"', () => expect(findAll(FAILED_RUN)).toEqual([]));
