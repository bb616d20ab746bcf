import { expect, it } from 'vitest';
import { checkPublicUrl, readableUrl } from '#presenter/audience/audience-address.ts';
import { reachOf } from '#widgets/ui/frame/public-address.ts';

const LOCAL = 'http://127.0.0.1:4321/';
const PUBLIC = 'https://example.org/course/';

it.each([
  ['computer', ['localhost:4321', 'kurs.localhost.', '127.8.0.1', '0.0.0.0', '[::1]', '[::ffff:127.0.0.1]']],
  [
    'network',
    ['10.0.0.5', '172.31.0.1', '192.168.1.9:80', '[fd00::1]', 'laptop', 'laptop.local', 'pc.fritz.box'],
  ],
  ['anyone', ['example.org', '172.32.0.1', '10.example.org', 'localhost.example.org', '[2001:db8::1]']],
])('classifies addresses as reachable by "%s"', (reach, hosts) => {
  for (const host of hosts) expect(reachOf(`http://${host}/`), host).toBe(reach);
});

it.each([
  ['', LOCAL, 'no', 'Enter a public address'],
  ['', 'file:///course/', 'no', 'cannot open'],
  ['localhost:8080', PUBLIC, 'no', 'Change the public address'],
  ['192.168.1.9:4321', LOCAL, 'warning', 'http://192.168.1.9:4321/, which works only inside your network'],
  ['two words', LOCAL, 'no', 'is ignored'],
  ['example..org', PUBLIC, 'warning', 'is ignored'],
  ['example.org/course/en/presenter/', LOCAL, 'yes', `lead to ${PUBLIC}.`],
  ['', PUBLIC, 'yes', 'was not checked'],
])('judges the public address "%s" of a course at %s', (typed, ownRoot, mark, words) => {
  expect(checkPublicUrl(typed, ownRoot, 'en')).toEqual({ mark, sentence: expect.stringContaining(words) });
});

it('writes an address without its scheme and state', () => {
  expect(readableUrl(`${PUBLIC}en/sandbox/#sandbox?sandbox=run:2-x`)).toBe('example.org/course/en/sandbox');
});
