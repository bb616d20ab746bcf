import { beforeEach, expect, it } from 'vitest';
import type { ClusterScene } from '#widgets/workbench/scene/page-scenes.ts';
import { TerminalController } from '#widgets/workbench/terminal/terminal-controller.ts';
import { openScene } from '../scene/open-scene.ts';

let scene: ClusterScene;
let terminals: TerminalController;

beforeEach(async () => {
  scene = openScene('paste', { scenario: 'empty-pair', lang: 'en' });
  await scene.wake();
  terminals = new TerminalController(scene, ['PMX1']);
});

it.each([
  ['echo a\tb > /root/f\n', 'a b\n'],
  [
    'cat > /root/f <<E\r\n# a – b\r\n10.0.0.1\tpmx3\r\n\tpool tank\r\nE\r\n',
    '# a – b\n10.0.0.1\tpmx3\n\tpool tank\n',
  ],
  ['echo "a – “b”" > /root/f\r', 'a – “b”\n'],
])('pastes %j as text, without a hint', (pasted, content) => {
  terminals.paste('PMX1', pasted);
  scene.advance(1000);
  expect(scene.world?.os.PMX1?.files['/root/f']?.content).toBe(content);
  expect(terminals.hint.value).toBeUndefined();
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
  terminals.paste('PMX1', line);
  expect(terminals.hint.value).toEqual(hint);
  terminals.submit('PMX1');
  expect(terminals.hint.value).toEqual(hint);
  expect(scene.run?.entries.at(-1)?.input).toMatchObject({ text: line });
  terminals.type('PMX1', 'true\r');
  expect(terminals.hint.value).toBeUndefined();
});

it('keeps the hint about an earlier line of the same paste', () => {
  terminals.paste('PMX1', '$ hostname\ntrue\n');
  expect(terminals.hint.value).toMatchObject({ problem: 'prompt' });
});
