import { describe, expect, it } from 'vitest';
import { commandsOf, parsePveRecording } from '#tools/conformance/pve/read.ts';

const HEADER = 'case: A case\nmachines: containers\nstart: pair\nbegan: 2027-01-03T00:12:34Z\n\n';
const entriesOf = (body: string) => parsePveRecording('a/b', HEADER + body).entries;

describe('a recording of Proxmox VE’s tools', () => {
  it('gives a command its answers and output, even if an event stands between them', () => {
    const body = '[3] PMX1# reboot\n[9] ! reboot PMX1\n< "sure" yes\n| one\n|\n|  two\n= killed after 6 s\n';
    expect(entriesOf(body)).toMatchObject([
      {
        kind: 'command',
        line: 6,
        atS: 3,
        answers: [{ prompt: 'sure', text: 'yes' }],
        output: ['one', '', ' two'],
        exit: 'killed',
        durationS: 6,
      },
      { kind: 'event', event: 'reboot', host: 'PMX1', atS: 9 },
    ]);
  });

  it('gives each entry the guide that is being followed', () => {
    const body =
      '[0] // a\n[1] guide: node-down\n[2] followed: verdict wait\n[3] guide: none\n[4] @ fault heal\n';
    expect(entriesOf(body)).toMatchObject([
      { kind: 'note', guide: undefined },
      { kind: 'followed', guide: 'node-down', what: 'verdict', name: 'wait' },
      { kind: 'action', guide: undefined, text: 'fault heal' },
    ]);
  });

  it('counts typed and clicked commands as run, and no others', () => {
    const body = `[0] PMX1 web: button OK\n> PUT /x\n| OK\nsame: PMX1# a; b; PMX2# c
[1] PMX1 rig# d\n= 0 after 0 s\n[2] PMX1 setup# e\n[3] PMX2# f\n= 0 after 0 s\n`;
    expect(entriesOf(body).flatMap(commandsOf)).toMatchObject([
      { host: 'PMX1', command: 'a; b' },
      { host: 'PMX2', command: 'c' },
      { host: 'PMX2', command: 'f' },
    ]);
  });

  it.each([
    ['[0] what\n', "a/b.txt:6: the line '[0] what' is not understood"],
    ['| stray\n', 'a/b.txt:6:'],
    ['[0] followed: something else\n', 'a/b.txt:6:'],
    ['[0] PMX1# ls\n= maybe after 1 s\n', 'a/b.txt:7:'],
    ['[0] PMX1# ls\n| a\n', 'a/b.txt:6: the command has no exit status'],
  ])('is refused with file and line for %j', (body, message) => {
    expect(() => entriesOf(body)).toThrow(message);
  });

  it('reads the same with Windows line endings', () => {
    const body = '[0] PMX1# ls\n| a\n= 0 after 0 s\n';
    expect(parsePveRecording('a/b', (HEADER + body).replaceAll('\n', '\r\n')).entries).toEqual(
      entriesOf(body),
    );
  });

  it('is refused without a start', () => {
    expect(() => parsePveRecording('a/b', HEADER.replace('start: pair\n', ''))).toThrow('the header needs');
  });
});
