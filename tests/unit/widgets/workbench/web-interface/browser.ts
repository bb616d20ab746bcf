/** Test helpers that start a cluster and compute what a node's web interface shows. */
import { NEW_BROWSER, tabOf } from '#course/web-interface/browser.ts';
import { kindOf } from '#course/web-interface/menus.ts';
import type { PresetName } from '#simulator/scenarios/presets.ts';
import { clusterViewTexts } from '#widgets/workbench/web-interface/texts.ts';
import {
  interfaceModelOf,
  panelOf,
  withoutStaleReferences,
} from '#widgets/workbench/web-interface/view-model.ts';
import { openShell } from '../../../support/shell.ts';

export function cellTexts({ cells }): string[] {
  return cells.map((cell) => cell.text ?? cell);
}

/** Starts a scenario. Its `look` function returns the model of a node's web interface for a given resource and page. */
export function webInterfaceOf(scenario: PresetName) {
  const cluster = openShell(scenario);
  const look = ({ host = 'PMX1', lang = 'en', page = 'summary', hasShell = true, ...chosen } = {}) => {
    const wanted = { ...tabOf(NEW_BROWSER, host), ...chosen };
    const picture = interfaceModelOf(
      { world: cluster.world, host, text: clusterViewTexts(lang) },
      wanted.view,
    );
    const tab = withoutStaleReferences(picture, { ...wanted, pages: { [kindOf(wanted.resource)]: page } });
    return { ...picture, tab, panel: panelOf(picture, tab, hasShell) };
  };
  /** Returns the cell texts of each row in the table with this title. */
  const rows = (title: string, place) =>
    look(place)
      .panel.parts.find((part) => part.title === title)
      ?.rows.map(cellTexts);
  return { ...cluster, look, rows };
}
