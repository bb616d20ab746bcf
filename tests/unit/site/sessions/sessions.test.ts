import { describe, expect, it } from 'vitest';
import de from '#content/i18n/session.de.json' with { type: 'json' };
import en from '#content/i18n/session.en.json' with { type: 'json' };
import { parseScriptLine } from '#course/script/play.ts';
import { simulationOf } from '#course/start/simulation.ts';
import { startText, stepSentence } from '#site/sessions/captions.ts';
import { clickLines } from '#site/sessions/click-lines.ts';
import { playSession } from '#site/sessions/play-session.ts';

describe('a session of a lesson', () => {
  it('calls the demo’s VM `shop`', () => {
    const [{ output }] = playSession({ start: 'pair', stage: 'guests', lines: ['PMX1# qm config 100'] });
    expect(output).toContain('name: shop\n');
  });

  it('shows its lines with their output, not those played before', () => {
    const steps = playSession({
      start: 'pair',
      before: ['PMX1# echo hello > /etc/pve/probe.txt'],
      lines: [
        'PMX2# cat /etc/pve/probe.txt',
        '@ fault power-off PMX1',
        '@ advance 10s',
        'PMX2# touch /etc/pve/x',
      ],
    });
    expect(steps.map(({ output }) => output)).toEqual([
      'hello\n',
      '',
      '',
      "touch: cannot touch '/etc/pve/x': Permission denied\n",
    ]);
    expect(steps.map(({ host }) => host)).toEqual(['PMX2', 'PMX2', 'PMX2', 'PMX2']);
  });

  it('names a page of the web interface once if it stands for several commands', () => {
    const command = { kind: 'command', host: 'PMX1', text: 'qm list; pct list' } as const;
    expect(clickLines(command, simulationOf({ cluster: 'pair' }).world, 'en')).toHaveLength(1);
  });

  it('can start from a stage of the live demo', () => {
    const steps = playSession({
      start: 'pair-qdevice',
      stage: 'guests',
      lines: ['PMX1# qm status 100; pct status 101', 'PMX1# ha-manager config'],
    });
    expect(steps.map(({ output }) => output)).toEqual(['status: running\nstatus: running\n', '']);
    expect(startText('en', 'pair-qdevice', 'guests')).toMatch(
      /“zeuge” \(witness\); the shop \(VM 100\) and the test container 101 run on PMX1$/,
    );
  });

  it('gives the click path of a command once, and none for a Shell step or a command that fails', () => {
    const job = "PMX1# pvesr create-local-job 100-0 PMX2 --schedule '*/5'";
    const lines = [
      'PMX1# pvesr delete 100-0',
      job,
      'PMX1# pvesr status',
      'PMX1# pvesr status',
      'PMX1# zfs list',
    ];
    const paths = (lang) =>
      playSession({ start: 'pair-qdevice', stage: 'guests', lines }, lang).map(({ path }) =>
        path.map(({ where, rest }) => `${where}${rest}`.replaceAll('\u00a0', ' ')),
      );
    expect(paths('en')).toEqual([
      [],
      ['Datacenter → Replication → Add (CT/VM ID: 100; Target: PMX2; Schedule: */5) → Create'],
      ['PMX1 → Replication'],
      [],
      [],
    ]);
    expect(paths('de')[2]).toEqual(['PMX1 → Replizierung']);
  });

  it('gives no click path for a command that fails where the dialog would succeed', () => {
    const migrate = 'PMX1# qm migrate 100 PMX2 --online';
    const lines = [migrate, `${migrate} --with-local-disks`];
    const steps = playSession({ start: 'pair-qdevice', stage: 'guests', lines });
    expect(steps.map(({ path }) => path.length)).toEqual([0, 1]);
  });

  it('prints no control characters', () => {
    const steps = playSession({ start: 'pair', lines: ['PMX1# ls --color=always /', 'PMX1# clear'] });
    expect(steps.map(({ output }) => output).join('')).not.toContain('\u001b');
  });

  it('does not show a password', () => {
    const [, answer] = playSession({
      start: 'empty-pair',
      lines: ['PMX1# ssh PMX2', 'PMX1< yes', 'PMX1< proxmox'],
    }).slice(1);
    expect(answer?.isSecret).toBe(true);
    expect(answer && stepSentence('de', answer.line, answer.host, answer.isSecret)).not.toContain('proxmox');
  });

  it('stops the build at an unknown scenario', () => {
    expect(() => playSession({ start: 'nowhere', lines: ['PMX1# ls'] })).toThrow(/nowhere/);
  });
});

describe("the narration between a session's commands", () => {
  const sentence = (lang: 'de' | 'en', text: string) => {
    const line = parseScriptLine(text);
    return line ? stepSentence(lang, line, 'PMX1', false) : '';
  };

  it.each([
    ['@ advance 1.5s', '1,5 s später', '1.5 s later'],
    ['@ advance 150s', '2 min 30 s später', '2 min 30 s later'],
    ['@ advance 3h', '3 h später', '3 h later'],
    ['@ fault power-off PMX2', 'PMX2 verliert den Strom.', 'PMX2 loses power.'],
    [
      '@ fault partition PMX1 PMX2,PMX3',
      'Das Netz wird geteilt: PMX1 | PMX2, PMX3.',
      'The network splits: PMX1 | PMX2, PMX3.',
    ],
  ])('%s', (text, german, english) => {
    const flat = (shown: string) => shown.replace(/\s/g, ' ');
    expect(flat(sentence('de', text))).toBe(german);
    expect(flat(sentence('en', text))).toBe(english);
  });

  it('has every sentence in both languages, with the same placeholders', () => {
    const placeholders = (text: string) =>
      [...text.matchAll(/\{\w+\}/g)].map(([placeholder]) => placeholder).sort();
    expect(Object.keys(en)).toEqual(Object.keys(de));
    for (const [key, german] of Object.entries(de)) {
      const english = Object.entries(en).find(([one]) => one === key)?.[1] ?? '';
      expect(placeholders(english), key).toEqual(placeholders(german));
    }
  });

  it('describes the start', () => {
    expect(startText('en', 'trio')).toBe('a cluster of three nodes');
    expect(startText('en', 'other')).toBe('other');
  });
});
