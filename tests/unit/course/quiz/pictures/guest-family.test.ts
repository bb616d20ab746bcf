import { expect, it } from 'vitest';
import { guestFamily } from '#course/quiz/pictures/families/guest-family.ts';
import { SPARE_ROOM } from '#course/quiz/pictures/families/spare-room.ts';

function explanationOfFirstNode(nodes, lang) {
  return guestFamily(SPARE_ROOM).ask({ nodes }, lang).options[0].why;
}

it('names a node once when several guests move to it', () => {
  const nodes = ['vm16 vm16 free8', 'vm40 free0', 'vm16 free32'];
  expect(explanationOfFirstNode(nodes, 'en')).toContain('16 + 16\u00a0GiB on PMX3');
  expect(explanationOfFirstNode(nodes, 'de')).toContain('16 + 16\u00a0GiB auf PMX3');
});

it('names each node when the guests move to different ones', () => {
  const why = explanationOfFirstNode(['vm16 vm16 free8', 'vm40 free16', 'vm16 free16'], 'en');
  expect(why).toContain('16\u00a0GiB on PMX2');
  expect(why).toContain('16\u00a0GiB on PMX3');
});
