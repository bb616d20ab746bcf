import { expect, it } from 'vitest';
import { goalText } from '#widgets/activities/make-exercise/goal-text.ts';

it.each([
  ['quota', '10737418240', '10G'],
  ['quota', '0', 'none'],
  ['refquota', '1610612736', '1.50G'],
  ['reservation', '1153433600', '1100M'],
  ['volsize', '1000000001', '1000000001'],
  ['recordsize', '1048576', '1M'],
  ['special_small_blocks', '0', '0'],
  ['userquota@root', '5368709120', '5G'],
  ['snapshot_limit', '2048', '2048'],
  ['org:ticket', '4096', '4096'],
  ['compression', 'zstd', 'zstd'],
])('a goal shows %s=%s as %s', (property, value, shown) => {
  const check = { 'dataset-property': { node: 'PMX1', dataset: 'tank', property, value } };
  expect(goalText(check, 'en')).toBe(`\`tank\` on PMX1 has \`${property}=${shown}\``);
});
