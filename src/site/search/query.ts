/** Separates the wording of a query or message from what differs between clusters: names, ids and log prefixes. */

const QUERY_LENGTH_MAX = 2000;

/** "Mar 04 11:02:13 host daemon[812]:", also with an ISO date. */
const JOURNAL_PREFIX = /(?:\p{L}{3} +\d+ |[\d-]{10}[T ])?\d\d:\d\d:\d\d\S* \S+ (?:\S+\[\d+\]|kernel):/gu;
/** The task viewer's prefix, and tags such as "[TOTEM ]" or "[SOLVED]". */
const TAG = /TASK ERROR:|\[\p{Lu}+ *\]/gu;
/** The name of a lock stays, because it says what is locked. */
const QUOTED_NAME = /(?<!\p{L}|cfs[- ]lock )['‘][^\s'’]+['’]/gu;
/** A number, id, address, path or prompt. */
const VALUE = /[\d@]|\/.*\//;
/** A guest's volume with its pool or storage and snapshot, such as `rpool/data/vm-100-disk-0@daily`. It captures "disk". */
const VOLUME = /[\w./:-]{0,200}\b(?:vm|subvol|base|basevol)-\d+-([a-z]+)[\w@.-]*/g;
/** Any other dataset of the system pool, or a snapshot of a dataset. */
const DATASET = /(?<![\w./-])(?=rpool\/|[\w.-]+\/[\w./-]+@)[\w./-]+(?:@[\w.:-]*\w)?/g;
/** Unlike other numbers, the one in "2 nodes" or "3-node cluster" belongs to the subject. */
const NODE_COUNT = /(?<!\S)[23](?=[ -](?:node|host|server|knoten))/gi;
const QUOTATION = /["„“«»]([^"„“”«»]+)["“”«»]|^['‘‚](.+)['’‘]$/gu;

export interface Query {
  readonly typed: string;
  /** What was typed, without log prefixes, quoted names, volumes and datasets. */
  readonly text: string;
  /** The kinds of the volumes that were left out, such as "disk" or "cloudinit". */
  readonly volumeKinds: string;
  /** What was typed in quotation marks. */
  readonly quotations: readonly string[];
}

export const withoutLogPrefixes = (text: string): string =>
  text.slice(0, QUERY_LENGTH_MAX).replaceAll(JOURNAL_PREFIX, ' ').replaceAll(TAG, ' ');

export function parseQuery(input: string): Query {
  const typed = input.trim().slice(0, QUERY_LENGTH_MAX);
  const text = [QUOTED_NAME, VOLUME, DATASET].reduce(
    (rest, part) => rest.replaceAll(part, ' '),
    withoutLogPrefixes(typed).replaceAll(NODE_COUNT, (digit) => (digit === '2' ? 'two' : 'three')),
  );
  return {
    typed,
    text: text.trim() || typed,
    volumeKinds: [...typed.matchAll(VOLUME)].map(([, kind]) => kind).join(' '),
    quotations: [...typed.matchAll(QUOTATION)].map(([, double, single]) => double ?? single ?? ''),
  };
}

/** Returns the part of a text that reads the same on every cluster. */
export function withoutValues(text: string): string {
  return text
    .replaceAll(QUOTED_NAME, ' ')
    .split(/\s+/)
    .filter((piece) => !VALUE.test(piece))
    .join(' ');
}
