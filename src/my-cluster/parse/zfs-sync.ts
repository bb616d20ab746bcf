/** Finds the datasets with `sync=disabled` in the output of `zfs get` and `zfs list -o name,sync`. */
import type { Reader } from './context.ts';

const HEADER = /^NAME PROPERTY VALUE SOURCE$/;
const PROPERTY_ROW = /^(\S+) (\S+) (.*?) ?(?:local|default|received|temporary|inherited from (\S+)|-)$/;
const SYNC_ROW = /^[a-z]\S* sync (?:standard|always|disabled)\b/i;
/** A row without the property's name, which only the command gives. */
const VALUE_ROW = /^(\S+) (?:sync )?(standard|always|disabled|SYNC|VALUE)$/;
const DATASETS_MAX = 200;

export const readZfsSync: Reader = ({ paste, lines, command, host }, { text }, at) => {
  const last = paste.read.at(-1);
  const isInside = last?.format === 'zfs get' && last.to === lines[at - 1]?.number;
  const bare = /\bzfs (?:get|list) .*\bsync\b/.test(command) ? VALUE_ROW.exec(text) : null;
  const row = isInside || /\bzfs get /.test(command) || SYNC_ROW.test(text) ? PROPERTY_ROW.exec(text) : null;
  if (!bare && !row && !HEADER.test(text)) return undefined;
  const isDisabled = row ? row[2] === 'sync' && row[3] === 'disabled' : bare?.[2] === 'disabled';
  const name = row?.[4] ?? (row ?? bare)?.[1];
  const known = paste.unsyncedDatasets ?? [];
  const isNew = !known.some((each) => each.name === name && each.host === host);
  if (isDisabled && name && isNew && known.length < DATASETS_MAX)
    paste.unsyncedDatasets = [...known, { name, host }];
  return { format: 'zfs get', count: 1 };
};
