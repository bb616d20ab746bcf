import { render } from '@testing-library/preact/pure';
import { expect, it, onTestFinished } from 'vitest';
import BetWidget from '#widgets/study/bet/Bet.tsx';
import { localBackend } from '#widgets/ui/progress/backend.ts';
import { progressStore } from '#widgets/ui/progress/store.ts';

it('after "Build a cluster", the bet quotes the measured figures and asks for none', () => {
  progressStore.setBackend(localBackend());
  onTestFinished(() => progressStore.setBackend(localBackend()));
  progressStore.set('measurements', 'first-hour', { downtimeS: 171, lostS: 47 });
  const page = render(
    <BetWidget lang="en" answers={{ 'dual-node': { downtime: '3 min', loss: '2 min' } }} />,
  );
  expect(page.getByRole('row', { name: /Build a cluster/ }).textContent).toMatch(/2\smin\s51\ss.*47\ss/);
  expect(page.queryByRole('textbox')).toBeNull();
});
