import { h } from 'preact';
import { expect, it } from 'vitest';
import { PlainCommandLine, TextWithCommands } from '#widgets/workbench/task-pane/CommandLine.tsx';
import { htmlIn } from '../../support/language.ts';

it('makes a button of each quoted command, and of no other code', () => {
  const commands = ['PMX1', 'PMX2'].map((host) => ({ kind: 'command' as const, host, text: 'poweroff' }));
  const text = 'On PMX2: `poweroff`. Then on PMX1: `poweroff`. Leave `tank` alone.';
  const html = htmlIn('en', h(TextWithCommands, { text, commands }));
  expect(html.match(/data-insert=.*? data-host="\w+"/g)).toEqual([
    'data-insert="poweroff" data-host="PMX2"',
    'data-insert="poweroff" data-host="PMX1"',
  ]);
});

it('shows a command as text where there is no terminal', () => {
  expect(htmlIn('en', h(PlainCommandLine, { host: 'PMX1', line: 'uptime' }))).not.toContain('<button');
});

it('keeps brackets and punctuation with the command that they touch', () => {
  const commands = [{ kind: 'command' as const, host: 'PMX1', text: 'pct migrate 101 PMX2' }];
  const html = htmlIn('en', h(TextWithCommands, { text: 'Move it (`pct migrate`). Wait.', commands }));
  expect(html).toMatch(
    /^Move it <span [^>]+>\(<button [^>]+"pct migrate".*<\/button><span>\)\.<\/span><\/span> Wait\.$/,
  );
});
