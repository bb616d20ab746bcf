import { expect, it } from 'vitest';
import { startSimulation } from '#shell/simulation.ts';
import { fieldName, newOutput, spokenOutput } from '#widgets/workbench/terminal/question.ts';
import { SessionReader } from '#widgets/workbench/terminal/session-view.ts';
import { terminalTexts } from '#widgets/workbench/terminal/texts.ts';

const USUAL_NAME = 'Command line on PMX1';

/** Returns a function that enters a line, and returns the new output and the name of the field. */
function terminal() {
  const simulation = startSimulation('pair-qdevice');
  simulation.apply({ kind: 'shell.open', session: 'PMX1', host: 'PMX1' });
  const reader = new SessionReader('PMX1');
  return (text: string) => {
    const before = reader.view(simulation.world, 0);
    simulation.apply({ kind: 'shell.line', session: 'PMX1', text });
    simulation.apply({ kind: 'advance', ms: 5_000 });
    const view = reader.view(simulation.world, 0);
    expect(newOutput(view, view)).toEqual({ lines: [], left: 0, question: undefined });
    return { ...newOutput(before, view), name: fieldName(terminalTexts('en'), view) };
  };
}

it.each([
  ['touch a; rm -i a', /^rm: remove regular empty file 'a'\? $/],
  ['ssh root@192.0.2.20', /yes\/no|password/],
  ['ssh-keygen -t ed25519', /^Enter file in which/],
  ['read -p "Name: " name', /^Name: $/],
  ['printf "Name: "; read name', /^Name: $/],
  ['read -s -p "PIN: " pin', /^PIN: $/],
  ['seq 50; read -p "More? " more', /^More\? $/],
])('announces the question of `%s` and names the field after it', (line, expected) => {
  const { question, name } = terminal()(line);
  expect(question).toMatch(expected);
  expect(name).toBe(question.trim());
});

it('announces a repeated question each time, and only the answer of a finished one', () => {
  const enter = terminal();
  expect(enter('for n in 1 2; do read -p "Sure? " a; done').question).toBe('Sure? ');
  expect(enter('maybe')).toMatchObject({ lines: ['maybe'], question: 'Sure? ', name: 'Sure?' });
  expect(enter('yes')).toMatchObject({ lines: ['yes'], question: undefined, name: USUAL_NAME });
});

it('announces nothing of a password', () => {
  const enter = terminal();
  enter('read -s -p "PIN: " pin');
  expect(enter('4711')).toMatchObject({ lines: [], question: undefined, name: USUAL_NAME });
});

it.each([
  ['read name', 'Answer on PMX1'],
  ['read -s pin', 'Password for PMX1, not shown'],
])('names the field for `%s`, which asks nothing', (line, name) => {
  expect(terminal()(line)).toMatchObject({ question: undefined, name });
});

it.each([
  ['pvecm status', /^pvecm status\. Cluster information\. Name: .*Quorum: 2\. Flags: .*Qdevice\. Status\.$/],
  ['seq 40', / 29\. More lines: 11\. Read them .* above the command line\. Status\.$/],
  ['touch a; rm -i a', /rm: remove regular empty file 'a'\?$/],
])('speaks the output of %s as one text', (text, expected) => {
  const simulation = startSimulation('pair-qdevice');
  simulation.apply({ kind: 'shell.open', session: 'PMX1', host: 'PMX1' });
  const reader = new SessionReader('PMX1');
  const state = () => ({ view: reader.view(simulation.world, 0), status: 'Status' });
  const before = state();
  simulation.apply({ kind: 'shell.line', session: 'PMX1', text });
  expect(spokenOutput(terminalTexts('en'), before, state())).toMatch(expected);
  expect(spokenOutput(terminalTexts('en'), state(), state())).toBe('');
});
