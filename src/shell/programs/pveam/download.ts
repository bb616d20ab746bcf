/** `pveam download`: the `wget` progress output and checksum verification (upstream `download_file_from_url`). */

import { randomContent } from '#simulator/os/files/content.ts';
import { storeFile } from '#simulator/storage/directory/files.ts';
import { basePath, DIRECTORIES } from '#simulator/storage/directory/volumes.ts';
import { readFile } from '../../files.ts';
import { NotSimulated } from '../../not-simulated.ts';
import { fail, failParameter } from '../../pve-cli/errors.ts';
import { runAsTask } from '../../pve-cli/worker.ts';
import { strerror } from '../../strerror.ts';
import type { Process, ProgramRun } from '../../types.ts';
import { isArchiveReachable } from '../apt/apt-archive.ts';
import { formatDate } from '../core/dates.ts';
import { requireStorage } from '../pvesm/arguments.ts';
import { isUnsimulatedTemplate, TEMPLATES, type Template, urlOf } from './catalogue.ts';

const KIB = 1024;
const MIB = 2 ** 20;
/** The layout of wget's `dot:giga` progress display: one dot per MiB, eight dots per group, four groups per line. */
const LINE = { groups: 4, dots: 8 } as const;
const LINE_BYTES = LINE.groups * LINE.dots * MIB;
const RATE = 90 * MIB;
const ADDRESS = '51.91.38.34';

function clock({ ctx, ...place }: Process, format: string): string {
  const { startEpochMs, nowMs } = ctx.world.kernel;
  return formatDate({ ...place, ctx }, startEpochMs + nowMs, format);
}

/** The progress dots for one line covering `bytes`. */
function dots(bytes: number): string {
  const count = Math.ceil(bytes / MIB);
  const groups = Array.from({ length: LINE.groups }, (_, group) =>
    '.'.repeat(Math.max(0, Math.min(LINE.dots, count - group * LINE.dots))).padEnd(LINE.dots),
  );
  return groups.join(' ');
}

/**
 * Simulates a download with the output of `wget --progress=dot:giga`.
 * @throws PveError if the server is unreachable
 */
function* wget(worker: Process, template: Template, path: string): ProgramRun {
  const { ctx, host, out } = worker;
  const url = urlOf(template);
  const [, server = ''] = /^http:\/\/([^/]+)/.exec(url) ?? [];
  out(`--${clock(worker, '%F %T')}--  ${url}\nResolving ${server} (${server})... `);
  if (!isArchiveReachable(ctx.world, host)) {
    yield { for: 'time', ms: 10_000 };
    out(`failed: Temporary failure in name resolution.\nwget: unable to resolve host address '${server}'\n`);
    return fail(
      `download failed: command '/usr/bin/wget --progress=dot:giga -O ${path} ${url}' failed: exit code 4`,
    );
  }
  const { bytes } = template;
  out(`${ADDRESS}
Connecting to ${server} (${server})|${ADDRESS}|:80... connected.
HTTP request sent, awaiting response... 200 OK
Length: ${bytes} (${Math.round(bytes / MIB)}M) [application/octet-stream]
Saving to: '${path}'
`);
  for (let from = 0; from < bytes; from += LINE_BYTES) {
    const here = Math.min(LINE_BYTES, bytes - from);
    yield { for: 'time', ms: (here / RATE) * 1000 };
    const done = from + here;
    const share = `${Math.floor((done * 100) / bytes)}%`.padStart(4);
    const rate = `${Math.round(RATE / MIB)}M`.padStart(5);
    const time = done === bytes ? `=${(bytes / RATE).toFixed(1)}s` : ` ${Math.ceil((bytes - done) / RATE)}s`;
    out(`${String(from / KIB).padStart(6)}K ${dots(here)}${share}${rate}${time}\n`);
  }
  out(`${clock(worker, '%F %T')} (${(RATE / MIB).toFixed(1)} MB/s) - '${path}' saved [${bytes}/${bytes}]\n`);
  return 0;
}

/**
 * Downloads a template to a storage, as a task.
 * @throws PveError
 */
export function* downloadTemplate(process: Process, storage: string, name: string): ProgramRun {
  if (isUnsimulatedTemplate(name)) throw new NotSimulated(`download ${name}`);
  const template =
    TEMPLATES.find((one) => one.name === name) ?? failParameter('template', 'no such template');
  const target = requireStorage(process, storage);
  if (!target.content.includes('vztmpl')) fail(`storage '${storage}' does not support templates`);
  if (target.type !== 'dir') throw new NotSimulated(`download to a storage of type ${target.type}`);
  const path = `${basePath(target)}/${DIRECTORIES.vztmpl}/${name}`;
  const whole = randomContent(template.bytes, 0, template.bytes);
  return yield* runAsTask(process, { tool: 'pveam', type: 'download', id: '' }, function* (worker) {
    const { ctx, host, out } = worker;
    out(`downloading ${urlOf(template)} to ${path}\n`);
    const before = readFile(worker, path);
    if (before.ok && before.value === whole) {
      out('calculating checksum of existing file...OK, got correct file already, no need to download\n');
      return 0;
    }
    yield* wget(worker, template, `${path}.tmp_dwnl.${ctx.world.os[host]?.nextPid ?? 1}`);
    const stored = storeFile(ctx, host, path, whole);
    if (!stored.ok) fail(`download failed: Cannot write to '${path}' (${strerror(stored.errno)}).`);
    out(
      `calculating checksum...OK, checksum verified\ndownload of '${urlOf(template)}' to '${path}' finished\n`,
    );
    return 0;
  });
}
