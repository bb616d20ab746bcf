import { expect, it } from 'vitest';
import { Steps } from '#widgets/activities/lab/Steps.tsx';
import { htmlIn } from '../../../support/language.ts';

it.each([
  [false, 'Geschafft', 'Ziele des Schritts erreicht'],
  [true, 'Ziele des Schritts erreicht', 'Geschafft'],
])('a result with isProvisional %s says "%s"', (isProvisional, said, withheld) => {
  const html = htmlIn(
    'de',
    <Steps
      steps={[{ id: 'repair', title: 'Reparieren', task: '', done: '' }]}
      intro=""
      stepIndex={1}
      openIndex={0}
      onNext={() => {}}
      screen={undefined}
      resultOf={() => ({ after: null, isProvisional })}
    />,
  );
  expect(html).toContain(said);
  expect(html).not.toContain(withheld);
});
