/** Two stills of a node's LAN side: as the installer leaves it, and with a bond between the bridge and the ports. */
import { Cable, type Figure, momentAt, NetworkSwitch, Server, WIDTHS } from '../authoring.ts';
import { dualNodeTexts } from './texts.ts';
import { Plate, Port } from './wiring-parts.tsx';

const ROWS = { bridge: 64, bond: 116, ports: 160, switches: 214 } as const;
const HEIGHT = ROWS.switches + 14;

export const BOND: Figure = {
  texts: (lang) => ({
    title: dualNodeTexts(lang)('bond.title'),
    description: dualNodeTexts(lang)('bond.description'),
  }),
  heights: { wide: HEIGHT, narrow: HEIGHT },
  frame: ({ lang, layout, actions }) => {
    const text = dualNodeTexts(lang);
    const hasBond = actions.length > 0;
    const middle = WIDTHS[layout] / 2;
    const ports = [middle - 70, middle + 70];
    return {
      picture: (
        <>
          <Server x={middle - 150} y={2} width={300} height={ROWS.ports - 2} name="PMX1" />
          {ports.slice(0, hasBond ? 2 : 1).map((x) => (
            <g key={x}>
              <Cable
                route={[
                  { x: middle, y: ROWS.bridge },
                  { x: middle, y: ROWS.bond },
                  { x, y: ROWS.bond },
                  { x, y: ROWS.switches },
                ]}
                plugs="none"
              />
              <NetworkSwitch x={x} y={ROWS.switches} />
            </g>
          ))}
          <Plate x={middle} y={ROWS.bridge} colour="ink">
            {text('bond.bridge')}
          </Plate>
          {hasBond && (
            <Plate x={middle} y={ROWS.bond} colour="healthy">
              bond0
            </Plate>
          )}
          {ports.map((x, at) => (
            <Port key={x} x={x} y={ROWS.ports} number={at + 1} />
          ))}
        </>
      ),
      result: text(hasBond ? 'bond.after.result' : 'bond.before.result'),
      detail: text(hasBond ? 'bond.after.detail' : 'bond.before.detail'),
    };
  },
  stills: [momentAt(0), momentAt(0, { bond: 0 })],
};
