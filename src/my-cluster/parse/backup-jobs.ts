/** Parses backup jobs from the `vzdump` sections of `jobs.cfg`, and from the older `vzdump.cron`. */
import { addFlaw, type Context, type Reader } from './context.ts';
import type { Format } from './paste.ts';
import { isSet, listOf, type Section } from './section.ts';

const CRON_JOB =
  /^(#?) ?(?:[\d*][\w*/,-]* ){2}([\w*/,-]+) ([\w*/,-]+) ([\w*/,-]+) root (?:\S*\/)?vzdump\b(.*)$/;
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
      // Before Proxmox VE 7.1, a job had a start time on chosen weekdays.
      schedule: values.get('schedule') ?? (values.has('starttime') ? 'weekly' : undefined),
      ids: ids?.map(Number),
      isAll: isSet(section, 'all') || excluded !== undefined,
      excluded: excluded?.map(Number) ?? [],
    });
  return 'jobs.cfg';
}

/** A calendar event with the days of a cron job. Any choice of weekdays counts as weekly. */
function cronSchedule(day: string, month: string, weekday: string): string {
  const [days, months] = [day, month].map((field) => field.replaceAll('-', '..').replace('*/', '1/'));
  return weekday === '*' ? `*-${months}-${days} 00:00` : `mon *-${months}-* 00:00`;
}

export const readBackupCron: Reader = (context, { text, number: line }) => {
  const read = { format: 'vzdump.cron', count: 1 } as const;
  if (text.startsWith('PATH=') && context.command.includes('vzdump.cron')) return read;
  const [, comment, day = '', month = '', weekday = '', words] = CRON_JOB.exec(text) ?? [];
  if (words === undefined) return undefined;
  // Skip a disabled job, which `vzdump.cron` stores as a comment.
  if (comment) return read;
  const [ids = '', ...options] = words.replace(/['"]/g, '').split(/ --?(?=[a-z])/);
  const values = new Map(
    options.map((option) => [option.split(/[ =]/)[0] ?? '', option.replace(/^[^ =]*[ =]?/, '')]),
  );
  if (ids.trim() !== '') values.set('vmid', ids);
  values.set('schedule', cronSchedule(day, month, weekday));
  addBackupJob(context, { line, values });
  return read;
};
