import { beforeEach, expect, it } from 'vitest';
import type { ClusterScene } from '../../../../../src/widgets/workbench/scene/page-scenes.ts';
import { Desk } from '../../../../../src/widgets/workbench/terminal/desk.ts';
import { openScene } from '../scene/open-scene.ts';

let scene: ClusterScene;
let desk: Desk;

beforeEach(async () => {
  scene = openScene('paste', { scenario: 'empty-pair', lang: 'en' });
  await scene.wake();
  desk = new Desk(scene, ['PMX1']);
});

it.each([
  ['echo a\tb > /root/f\n', 'a b\n'],
  [
    'cat > /root/f <<E\r\n# a – b\r\n10.0.0.1\tpmx3\r\n\tpool tank\r\nE\r\n',
    '# a – b\n10.0.0.1\tpmx3\n\tpool tank\n',
  ],
  ['echo "a – “b”" > /root/f\r', 'a – “b”\n'],
])('pastes %j as text, without a hint', (pasted, content) => {
  desk.paste('PMX1', pasted);
  scene.advance(1000);
  expect(scene.world?.os.PMX1?.files['/root/f']?.content).toBe(content);
  expect(desk.hint.value).toBeUndefined();
});

it.each([
  ['pvecm\u00a0status', 'space', 'U+00A0'],
  ['host\u200bname', 'invisible', 'U+200B'],
  ['zpool status –v', 'dash', '–'],
  ['echo “a b”', 'quote', '“'],
  ['$ hostname', 'prompt', '$'],
  ['root@pve1:~# hostname', 'prompt', 'root@pve1:~#'],
  ['[root@pve ~]# hostname', 'prompt', '[root@pve ~]#'],
  ['# hostname', 'comment', '#'],
])('runs %j unchanged and names the problem', (line, problem, found) => {
  const hint = { kind: 'paste', problem, found };
  desk.paste('PMX1', line);
  expect(desk.hint.value).toEqual(hint);
  desk.submit('PMX1');
  expect(desk.hint.value).toEqual(hint);
  expect(scene.run?.entries.at(-1)?.input).toMatchObject({ text: line });
  desk.type('PMX1', 'true\r');
  expect(desk.hint.value).toBeUndefined();
});

it('keeps the hint about an earlier line of the same paste', () => {
  desk.paste('PMX1', '$ hostname\ntrue\n');
  expect(desk.hint.value).toMatchObject({ problem: 'prompt' });
});
