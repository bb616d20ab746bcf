/** Three rows of a failure report, as "My cluster" gives it for two nodes without a QDevice. */
import { Badge, Label } from '#widgets/ui/drawings/cast/Label.tsx';
import { FONT_SIZE } from '#widgets/ui/drawings/cast/Picture.tsx';
import { useLang } from '#widgets/ui/frame/lang.ts';
import { landingTexts } from './texts.ts';

const ROWS = [
  { name: 'disk', tone: 'healthy' },
  { name: 'link', tone: 'healthy' },
  { name: 'node', tone: 'blocked' },
] as const;

export function ReportPicture() {
  const text = landingTexts(useLang());
  return (
    <g font-size={FONT_SIZE}>
      {ROWS.map(({ name, tone }, at) => (
        <g key={name} transform={`translate(0 ${6 + at * 53})`}>
          <rect x={4} width={312} height={46} rx={6} fill="var(--panel)" stroke="var(--line)" />
          <Label x={16} y={28} anchor="start">
            {text(`report.${name}`)}
          </Label>
          <Badge x={242} y={23} tone={tone}>
            {text(`report.${tone}`)}
          </Badge>
        </g>
      ))}
    </g>
  );
}
