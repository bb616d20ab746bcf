import { expect, it } from 'vitest';
import { editEcho } from '#widgets/workbench/terminal/announce-line.ts';

const line = (marked: string) => ({ text: marked.replace('|', ''), cursor: marked.indexOf('|') });

it.each([
  ['|', 'l', 'l|', undefined],
  ['pve|m', 'c', 'pvec|m', undefined],
  ['ls|', 'ArrowRight', 'ls|', undefined],
  ['pvecm status|', 'Enter', '|', undefined],
  ['pve|', 'Backspace', 'pv|', { text: 'e' }],
  ['p|ve', 'Delete', 'p|e', { text: 'v' }],
  ['ls |', 'Backspace', 'ls|', 'space'],
  ['pvecm status|', 'w', 'pvecm |', { text: 'status' }],
  ['pve|', 'ArrowLeft', 'pv|e', { text: 'e' }],
  ['pv|e', 'ArrowRight', 'pve|', 'lineEnd'],
  ['pvecm status|', 'Home', '|pvecm status', { text: 'pvecm' }],
  ['|', 'ArrowUp', 'w|', { text: 'w' }],
  ['ls -l|', 'ArrowUp', 'ls|', { text: 'ls' }],
  ['pvecm st|', 'Tab', 'pvecm status |', { text: 'pvecm status ' }],
])('in "%s", %s gives "%s" and speaks %j', (before, key, now, echo) => {
  expect(editEcho(line(before), line(now), key)).toEqual(echo);
});
