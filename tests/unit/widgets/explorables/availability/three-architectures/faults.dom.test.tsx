/** The comparison's controls, and the results that they lead to. */
import { expect, it, vi } from 'vitest';
import { faultResults } from '#site/worlds/fault-runs.ts';
import { runComparisonJob } from '#widgets/explorables/availability/three-architectures/job.ts';
import ThreeArchitectures from '#widgets/explorables/availability/three-architectures/ThreeArchitectures.tsx';
import { press } from '../../../../support/dom.ts';
import { prepareProgress, rereadProgress } from '../../../study/saved-progress.ts';
import { button, choose, field, list, open, reload, shown, tick, unfold, write } from '../../widget-page.ts';

prepareProgress();

const comparison = <ThreeArchitectures lang="de" initial={faultResults('F3', 'de')} />;

it('shows the bet beside the result of a power cut, and zooms in on the first outage', () => {
  localStorage.setItem('quorate.wager', 'v1|dual-node:5min,0s');
  rereadProgress();
  open(comparison);
  press('Strom abschalten');
  expect(shown('table')).toMatch(/ZFS Dual Node.*5 min Ausfallzeit, 0 s Datenverlust/);
  const axes = shown('.chart-axes');
  tick('Ersten Ausfall vergrößern');
  expect(shown('.chart-axes')).not.toBe(axes);
});

it('builds a sequence of faults, keeps it in the link, and recognises the scenario that remains', () => {
  open(comparison);
  choose('Szenario', 'F3');
  unfold();
  press('Fehler hinzufügen');
  choose('Fehler 2', 'witness');
  write('Zeitpunkt von Fehler 2', '1');
  expect(list('Szenario').value).toBe('own');
  reload();
  unfold();
  expect([list('Fehler 2').value, field('Zeitpunkt von Fehler 2').value]).toEqual(['witness', '1']);
  press('Fehler 2 entfernen');
  expect(document.activeElement).toBe(button('Fehler hinzufügen'));
  expect(list('Szenario').value).toBe('F3');
});

/** happy-dom has no workers, so this one runs the faults in the page. */
class PageWorker extends EventTarget {
  postMessage({ request }) {
    const send = (data) => this.dispatchEvent(new MessageEvent('message', { data }));
    for (const part of runComparisonJob(request)) send({ isDone: false, part });
    send({ isDone: true });
  }

  terminate() {}
}

it('simulates a custom sequence of faults, and again when its link is opened', async () => {
  const dualNodeRow = () => /ZFS Dual Node.*/.exec(shown('table'))[0];
  vi.stubGlobal('Worker', PageWorker);
  open(comparison);
  choose('Szenario', 'F3');
  expect(dualNodeRow()).not.toContain('Kein Node hat das Quorum');
  unfold();
  press('Fehler hinzufügen');
  choose('Fehler 2', 'witness');
  write('Zeitpunkt von Fehler 2', '1');
  await vi.waitFor(() => expect(dualNodeRow()).toContain('Kein Node hat das Quorum'));
  const results = shown('table');
  reload();
  await vi.waitFor(() => expect(shown('table')).toBe(results));
});
