/** What terminals, logs, mail programs and ticket systems add to a copy must not change the report. */
import { describe, expect, it } from 'vitest';
import { COLLECT_COMMAND } from '#my-cluster/collect-command.ts';
import { parsePaste } from '#my-cluster/parse/parse.ts';
import { screenText } from '#my-cluster/parse/terminal-log.ts';
import { factsIn, PASTES, wrapped } from './altered-pastes.ts';

type Copy = (text: string) => string;

const PROMPT = /^root@(\w+):~# (.*)\n/gm;
const atPrompts = (typed: string) => (text: string) => text.replace(PROMPT, typed);
const quoted = (sign: string) => (text: string) => text.replace(/^/gm, sign);
const bash = atPrompts(
  '\x1b[?2004h\x1b]0;root@$1: ~\x07\x1b[01;32mroot@$1\x1b[00m:\x1b[01;34m~\x1b[00m# $2\n\x1b[?2004l\r',
);
const outlook: Copy = (text) =>
  text.replace(/root@\w+/g, '$&<mailto:$&>').replace(/\w+\.example\.com(?=\s)/g, '$&<http://$&/>');

const COPIES: Record<string, Copy> = {
  bash,
  PuTTY: (text) =>
    `=~=~=~=~=~=~= PuTTY log 2026.11.17 09:36:00 =~=~=~=~=~=~=\nlogin as: root\n${bash(text)}`.replaceAll(
      '\n',
      '\r\n',
    ),
  script: (text) =>
    `Script started on 2026-11-17 09:36:00+01:00\n${bash(text)}\nScript done on 2026-11-17 09:37:00+01:00\n`,
  'the echo of the collecting command': (text) =>
    `root@pve1:~# \x1b[7m${COLLECT_COMMAND.replaceAll('\n', '\x1b[27m\r\n\r\x1b[7m')}\x1b[27m\r\n${text}`,
  'cat -v': (text) =>
    bash(text)
      .replaceAll('\n', '^M\n')
      .replaceAll('\x1b', '^[')
      .replaceAll('\x07', '^G')
      .replaceAll('\r', '^M'),
  'a form that drops control characters': (text) => bash(text).replace(/[^\P{Cc}\t\n]/gu, ''),
  'a text box': (text) => bash(text).replaceAll('\r', '\n'),
  'other titles and marks': atPrompts(
    '\x1b]2;$1\x1b\\\x1bkroot@$1\x1b\\\x1b]133;A\x07\x1b(B\x1b[mroot@$1:~# \x1b[200~$2\x1b[201~\x1b=\n',
  ),
  backspaces: atPrompts('root@$1:~# lx\b \b\b\x1b[K\x07$2\n'),
  'a command from the history': atPrompts('root@$1:~# qm list\rroot@$1:~# \x1b[K$2\n'),
  'a search of the history': atPrompts("root@$1:~# \r(reverse-i-search)`q': qm list\r\x1b[Kroot@$1:~# $2\n"),
  zsh: atPrompts(`\x1b[7m%\x1b[27m${' '.repeat(79)}\r \r\rroot@$1:~# $2\n`),
  'carriage returns alone': (text) => text.replaceAll('\n', '\r'),
  timestamps: quoted('[2026-11-17 09:36:12.345] '),
  Outlook: outlook,
  'Outlook, with the whole prompt as a link': atPrompts('root@$1:~#<mailto:root@$1:~#> $2\n'),
  'double spacing': (text) => outlook(text).replaceAll('\n', '\r\n\r\n'),
  Gmail: (text) => text.replace(/[\d.]+\/24/g, '$& <http://$&>'),
  'a reply': (text) => `On Tuesday, Kim <kim@example.com> wrote:\n${quoted('> ')(outlook(text))}`,
  'a reply to a reply': quoted('>  > '),
  'a wrapped reply': (text) => quoted('>> ')(wrapped(outlook(text), 'terminal', 76)),
  HTML: (text) => quoted('&gt; ')(text.replaceAll('"', '&quot;').replaceAll("'", '&#39;')),
  Jira: (text) => `{noformat}\n${text.replace(/root@\w+/g, '[$&|mailto:$&]')}{noformat}`,
  Markdown: (text) => text.replace(/root@\w+/g, '[$&](mailto:$&)'),
};

describe.each([
  ['with its markers', PASTES.lostLinks],
  ['without markers', PASTES.osdDown.replace(/^====.*\n/gm, '')],
])('an output %s', (_name, text) => {
  const facts = factsIn(text);
  it.each(Object.entries(COPIES))('reads the same after %s', (_, copy) => {
    expect(factsIn(copy(text))).toEqual(facts);
  });
});

it.each([
  ['zpol\b\x1b[1@o\x1b[C status', 'zpool status'],
  ['qm  list\b\b\b\b\b\x1b[P', 'qm list'],
  ['N\bNA\bAME', 'NAME'],
  ['local 10 25%\rlocal-zfs 20 96%', 'local 10 25%\nlocal-zfs 20 96%'],
  ['scan 10%\rscan 100%', 'scan 100%'],
  ['--More--(40%)\r             \rpool: tank', 'pool: tank'],
  [`root@elm:~# cat ${'/x'.repeat(30)} \r/y`, `root@elm:~# cat ${'/x'.repeat(30)}/y`],
  ['\x1b[msda FAULTED\rsdb ONLINE', 'sda FAULTED\nsdb ONLINE'],
])('shows %j as a terminal does, without losing output', (log, shown) => {
  expect(screenText(`${log}\n`).trimEnd()).toBe(shown);
});

it.each([
  '\x1b]0;',
  '\x1b[80@\r',
  'a\r',
  ']0;a@b ',
  '<mailto:',
  '[a',
  '> ',
  'name: a b\nc d e f g h i j k\n',
])('takes linear time for many %j', (piece) => {
  // Processor time, unlike the clock, does not grow while other programs keep the machine busy.
  const start = process.threadCpuUsage();
  parsePaste(piece.repeat(300_000 / piece.length));
  expect(process.threadCpuUsage(start).user / 1000).toBeLessThan(10_000);
});
