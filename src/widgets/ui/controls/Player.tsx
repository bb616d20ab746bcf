/** A time slider with a play button that advances it automatically to its maximum. */
import { Pause, Play } from 'lucide-preact';
import { useEffect, useState } from 'preact/hooks';
import { Button } from './Button.tsx';
import { Slider } from './Slider.tsx';

const FRAME_MS = 120;
const FRAMES = 100;

interface Props {
  readonly text: (key: 'time' | 'play' | 'pause') => string;
  readonly value: number;
  readonly valueText: string;
  readonly max: number;
  readonly onChange: (value: number) => void;
}

export function Player({ text, value, valueText, max, onChange }: Props) {
  /** The value last set by playback. If anything else changes the value, playback stops. */
  const [played, setPlayed] = useState<number>();
  const isPlaying = played === value && value < max;
  const playFrom = (next: number) => {
    setPlayed(next);
    onChange(next);
  };
  useEffect(() => {
    if (!isPlaying) return setPlayed(undefined);
    const timer = setTimeout(() => playFrom(Math.min(max, Math.round(value + max / FRAMES))), FRAME_MS);
    return () => clearTimeout(timer);
  });
  const Icon = isPlaying ? Pause : Play;
  const label = text(isPlaying ? 'pause' : 'play');
  const toggle = () => {
    if (isPlaying) setPlayed(undefined);
    else playFrom(value < max ? value : 0);
  };
  return (
    <div class="player">
      <Button isPrimary aria-label={label} title={label} onClick={toggle}>
        <Icon size={18} fill="currentColor" aria-hidden="true" />
      </Button>
      <Slider
        label={text('time')}
        value={value}
        valueText={valueText}
        range={{ min: 0, max }}
        onChange={onChange}
      />
    </div>
  );
}
