/** Loads the recordings of real programs, against which the simulator is tested, from a folder and its subfolders. */
import { readdirSync, readFileSync } from 'node:fs';
import { basename, dirname, extname, join, relative } from 'node:path';
import { parseCephEntries } from './ceph/recording.ts';
import { parseCsv } from './csv.ts';
import { parsePveRecording } from './pve/read.ts';
import { classifyRecording, type Recording } from './recording.ts';

function loadTable(file: string, text: string): Recording {
  const table = parseCsv(text);
  if (table === undefined) return { family: 'unknown', file, reason: 'its rows do not fit its header' };
  const isTable = table.header.includes('layout') && table.header.includes('create_spec');
  if (!isTable) return { family: 'unknown', file, reason: 'its columns are those of no known table' };
  return { family: 'zfs-table', file, recording: { name: basename(file, '.csv'), ...table } };
}

/**
 * Loads a Ceph recording. If its title begins with `After 02:`, the recording of that number in the same folder is
 * loaded as its predecessor.
 */
function loadCeph(file: string, path: string, text: string): Recording {
  const entries = parseCephEntries(text);
  const [title = ''] = text.split('\n');
  const [, number] = /^\/\/ After (\d+):/.exec(title) ?? [];
  const earlier = readdirSync(dirname(path)).find((name) => name.startsWith(`${number}-`));
  if (number && !earlier) throw new Error(`it continues recording ${number}, which is missing`);
  const before = earlier ? parseCephEntries(readFileSync(join(dirname(path), earlier), 'utf8')) : [];
  return { family: 'ceph', file, recording: { name: basename(file, '.txt'), title, before, entries } };
}

function loadFile(root: string, path: string): Recording {
  const file = relative(root, path);
  try {
    const text = readFileSync(path, 'utf8');
    if (extname(path) === '.txt' && text.startsWith('case: ')) {
      const name = `${basename(dirname(path))}/${basename(path, '.txt')}`;
      return { family: 'pve', file, recording: parsePveRecording(name, text) };
    }
    if (extname(path) === '.txt') return loadCeph(file, path, text);
    return extname(path) === '.csv' ? loadTable(file, text) : classifyRecording(file, JSON.parse(text));
  } catch (error) {
    return { family: 'unknown', file, reason: error instanceof Error ? error.message : String(error) };
  }
}

/**
 * Loads all JSON, CSV and `.txt` files below a folder, sorted by path. A file in none of the known formats is
 * returned as `unknown`, with the reason.
 * @throws when the folder cannot be read
 */
export function loadRecordings(folder: string): Recording[] {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && ['.json', '.csv', '.txt'].includes(extname(entry.name)))
    .map((entry) => join(entry.parentPath, entry.name))
    .sort()
    .map((path) => loadFile(folder, path));
}
