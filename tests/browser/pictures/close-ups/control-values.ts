import type { Setting } from '../../../../src/browser/pictures/close-ups/settings.ts';

/** Lists the [setting, value] pairs that the controls in `html` offer. */
export function controlValues(
  html: string,
  settings: Readonly<Record<string, Setting>>,
  sliders: 'both ends' | 'every notch' = 'both ends',
): [string, Setting][] {
  return html
    .split('data-setting="')
    .slice(1)
    .flatMap((part): [string, Setting][] => {
      const control = part.split(/<\/fieldset>|<\/div>/)[0]?.replaceAll('&quot;', '"') ?? '';
      const name = control.slice(0, control.indexOf('"'));
      const current = settings[name];
      const item = /^[^>]*data-item="([^"]*)"/.exec(control)?.[1];
      if (item !== undefined && Array.isArray(current))
        return [
          [name, current.includes(item) ? current.filter((each) => each !== item) : [...current, item]],
        ];
      if (typeof current === 'boolean') return [[name, !current]];
      const slider = JSON.parse(/data-values="(\[.*?\])"/.exec(control)?.[1] ?? '[]') as Setting[];
      const choices = [...control.matchAll(/data-value="(".*?"|\[.*?\]|[^"]+)"/g)].map(
        ([, json = '']) => JSON.parse(json) as Setting,
      );
      const notches = sliders === 'every notch' ? slider : [...slider.slice(0, 1), ...slider.slice(-1)];
      return [...notches, ...choices].map((value) => [name, value]);
    });
}
