/** Draws the landing page's preview of the cluster planner: each architecture's servers, with an example's downtime. */
import { planCluster } from '#course/models/cluster-planner/plan.ts';
import { EXAMPLES } from '#widgets/explorables/availability/cluster-planner/settings.ts';
import { timeText } from '#widgets/explorables/availability/cluster-planner/texts.ts';
import { Badge } from '#widgets/ui/drawings/cast/Label.tsx';
import { FONT_SIZE } from '#widgets/ui/drawings/cast/Picture.tsx';
import { Server } from '#widgets/ui/drawings/cast/Server.tsx';
import { Shop } from '#widgets/ui/drawings/cast/Shop.tsx';
import { useLang } from '#widgets/ui/frame/lang.ts';

export function PlannerPicture() {
  const lang = useLang();
  return (
    <g font-size={FONT_SIZE}>
      {planCluster(EXAMPLES.factory).options.map(({ architecture, downtimeMinutes, meetsRto }, row) => (
        <g key={architecture} transform={`translate(4 ${5 + row * 53})`}>
          <g transform="scale(0.42)">
            {Array.from({ length: row + 1 }, (_, at) => (
              <Server key={at} x={at * 132} y={0} width={120} height={112} name="">
                {at === 0 && <Shop x={60} y={37} open={1} />}
              </Server>
            ))}
          </g>
          <Badge x={246} y={23} tone={meetsRto ? 'healthy' : 'failed'}>
            {timeText(lang, downtimeMinutes)}
          </Badge>
        </g>
      ))}
    </g>
  );
}
