/** Parses backup jobs from the `vzdump` sections of `jobs.cfg`, and from the older `vzdump.cron`. */
import { addFlaw, type Context, type Reader } from './context.ts';
import type { Format } from './paste.ts';
import { isSet, listOf, type Section } from './section.ts';

const CRON_JOB = /^(#?) ?(?:[\d*][\w*/,-]* ){2}(?:[\w*/,-]+ ){3}root (?:\S*\/)?vzdump\b(.*)$/;
const JOBS_MAX = 2000;

export function addBackupJob(context: Context, section: Pick<Section, 'line' | 'values'>): Format {
  const { line, values } = section;
  if (values.has('enabled') && !isSet(section, 'enabled')) return 'jobs.cfg';
  const { backupJobs } = context.paste;
  const [ids, excluded] = [listOf(values.get('vmid')), listOf(values.get('exclude'))];
  const isUnclear = [...(ids ?? []), ...(excluded ?? [])].some((id) => !/^\d+$/.test(id));
  if (isUnclear || backupJobs.length >= JOBS_MAX)
    addFlaw(context, { kind: 'unclear', topic: 'backups', line });
  else
    backupJobs.push({
      line,
      storage: values.get('storage') ?? 'local',
      node: values.get('node'),
      pool: values.get('pool'),
      schedule: values.get('schedule'),
      ids: ids?.map(Number),
      isAll: isSet(section, 'all') || excluded !== undefined,
      excluded: excluded?.map(Number) ?? [],
    });
  return 'jobs.cfg';
}

export const readBackupCron: Reader = (context, { text, number: line }) => {
  const read = { format: 'vzdump.cron', count: 1 } as const;
  if (text.startsWith('PATH=') && context.command.includes('vzdump.cron')) return read;
  const [, comment, words] = CRON_JOB.exec(text) ?? [];
  if (words === undefined) return undefined;
  // Skip a disabled job, which `vzdump.cron` stores as a comment.
  if (comment) return read;
  const [ids = '', ...options] = words.replace(/['"]/g, '').split(/ --?(?=[a-z])/);
  const values = new Map(
    options.map((option) => [option.split(/[ =]/)[0] ?? '', option.replace(/^[^ =]*[ =]?/, '')]),
  );
  if (ids.trim() !== '') values.set('vmid', ids);
  addBackupJob(context, { line, values });
  return read;
};
