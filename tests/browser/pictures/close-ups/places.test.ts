/** Tests `Place`, which locates a control's value in the reader's YAML or code, and changes only that. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { between, flag, flagSwitch } from '../../../../src/browser/pictures/close-ups/places/command.ts';
import { block, field } from '../../../../src/browser/pictures/close-ups/places/field.ts';
import { lines, oneOf } from '../../../../src/browser/pictures/close-ups/places/lines.ts';
import { literal, property } from '../../../../src/browser/pictures/close-ups/places/literal.ts';
import { CUSTOM, type Place, type Setting } from '../../../../src/browser/pictures/close-ups/places/place.ts';
import {
  describeMissingSettings,
  differsOnlyInSettings,
  findSettingSpans,
  withSettings,
} from '../../../../src/browser/pictures/close-ups/settings.ts';
import { joinFiles, splitFiles } from '../../../../src/runtime/card-text.ts';

const write = (place: Place, text: string, value: Setting): string =>
  place.find(text)?.write(value) ?? 'no place';
const awkward = fc
  .array(fc.constantFrom(...'\'"`\\{}$[]:#,-& a1', 'yes'), { minLength: 1 })
  .map((parts) => parts.join(''));

describe('a YAML field that a control edits', () => {
  const container = 'spec.containers.0';
  const preStop = field('a.yaml', `${container}.lifecycle.preStop.sleep.seconds`, {
    absent: 0,
    within: 'preStop',
  });
  const command = field('a.yaml', `${container}.command`, { absent: [] });
  const image = field('a.yaml', `${container}.image`);
  const pod = (more = ''): string =>
    `spec:\n  containers:\n  - name: web\n    image:  nginx # mine${more}\n  # Stays.\n  nodeName: a`;
  const hook = '\n    lifecycle:\n      preStop:\n        sleep:\n          seconds: 5';

  test('is written, highlighted and removed together with its parent keys', () => {
    expect(write(preStop, pod(), 5)).toBe(pod(hook));
    expect(write(preStop, pod(hook), 0)).toBe(pod());
    const card = joinFiles({ first: '', others: { 'a.yaml': pod(hook) } });
    expect(findSettingSpans(card, 'a.yaml', { preStop }).map(({ line }) => line)).toEqual([5, 6, 7, 8]);
  });

  test('keeps comments when it’s removed', () => {
    expect(write(preStop, pod(`${hook} # why`), 0)).toBe(pod('\n    # why'));
  });

  test('reads another kind of preStop hook as custom, not as absent', () => {
    const execHook = pod('\n    lifecycle:\n      preStop:\n        exec: {command: [sleep, "3"]}');
    expect(preStop.find(execHook)?.value).toBe(CUSTOM);
    expect(write(preStop, execHook, 5)).toBe(pod(hook));
  });

  const styles = [
    pod(),
    pod('\n    lifecycle:'),
    pod('\n    lifecycle: {}\n    command:\n    - sh\n    - |\n      a\n      b\n'),
    pod('\n    lifecycle: {postStart: {sleep: {seconds: 1}}}\n    command: # none'),
    '\ufeff---\n---\nspec:\n    containers:\n        - command: [a]\n          image: "x"\n          name: web\n',
    '{"spec": {"containers": [{"name": "web", "image": "x"}]}}',
  ];
  test.each(styles)('accepts any value in %j', async (style) => {
    const values = fc.tuple(fc.nat(2), fc.array(awkward, { maxLength: 2 }), awkward);
    const property = fc.property(fc.array(values, { maxLength: 3 }), (moves) => {
      let text = style;
      for (const [seconds, words, name] of moves) {
        text = write(image, write(command, write(preStop, text, seconds), words), name);
        const [parsed] = parse(text.replace('---\n', ''), { version: '1.1' }).spec.containers;
        expect([
          parsed.lifecycle?.preStop?.sleep.seconds ?? 0,
          parsed.command ?? [],
          parsed.image,
          parsed.name,
        ]).toEqual([seconds, words, name, 'web']);
      }
    });
    await fc.assert(property, { seed: 1, numRuns: 30 });
  });

  test.each<[string, string, Setting, string]>([
    ['keeps its anchor', 'a: &c 100m\nb: *c', '2', 'a: &c "2"\nb: *c'],
    ['leaves its anchor to the next alias', 'a: &c 100m\nb: *c\nc: *c', '', '\nb: &c 100m\nc: *c'],
    ['replaces its alias', 'b: &c 100m\na: *c', '2', 'b: &c 100m\na: "2"'],
  ])('%s', (_, text, value, expected) => {
    const cpu = field('a.yaml', 'a', { absent: '' });
    expect([cpu.find(text)?.value, write(cpu, text, value)]).toEqual(['100m', expected]);
  });

  test('is found after a sidecar, but throws for an alias or for two Pods', () => {
    const sidecar = `metadata: {name: web}\n${pod().replace('- name', '- image: envoy\n  - name')}`;
    expect(image.find(sidecar)?.value).toBe('nginx');
    expect(() => image.find(`${pod()}\n---\n${pod()}`)).toThrow('edit line 1 or 8');
    expect(() => preStop.find(`x: &x {}\n${pod('\n    lifecycle: *x')}`)).toThrow('anchor, so edit line 6');
  });

  test('counts as a settings-only change, in whatever order the fields were added', () => {
    const places = { preStop, probe: block('a.yaml', `${container}.readinessProbe`, 'httpGet: {port: 80}') };
    const original = joinFiles({ first: '', others: { 'a.yaml': pod() } });
    const text = withSettings(withSettings(original, { probe: true }, places), { preStop: 2 }, places);
    expect(differsOnlyInSettings(text, original, places)).toBe(true);
    expect(differsOnlyInSettings(text.replace('80', '81'), original, places)).toBe(false);
  });
});

describe('a value in a program that a control edits', () => {
  const program = "// 'run nginx'\nrun('run nginx -- sh', { weight: 3 });\nend();";

  test.each<[Place, Setting, string]>([
    [flag('run nginx', '--image'), 'redis', 'run nginx --image redis -- sh'],
    [flagSwitch('run nginx', '--port 80'), true, 'run nginx --port 80 -- sh'],
    [between('-- '), 'bash', "-- bash'"],
    [literal('weight: '), 5, 'weight: 5 }'],
    [lines('stop();', { after: 'run(' }), true, '});\nstop();\nend'],
    [lines('stop();', { before: 'end(' }), true, '});\nstop();\nend'],
    [oneOf({ end: 'end();', late: 'wait(); end();' }), 'late', 'wait(); end();'],
  ])('can be written, read back and restored (%#)', (place, value, expected) => {
    const changed = write(place, program, value);
    expect(changed).toContain(expected);
    expect(place.find(changed)?.value).toEqual(value);
    expect(write(place, changed, place.find(program)?.value ?? '?')).toBe(program);
  });

  test('flags after a pipe are ignored', () => {
    const piped = "run('get pods | grep -o web');";
    expect(flag('get pods', '-o').find(piped)?.value).toBe('');
    expect(write(flag('get pods', '-o'), piped, 'wide')).toBe("run('get pods -o wide | grep -o web');");
  });

  test('a control that matches two values is disabled, and says why', () => {
    const places = { favorite: literal('node.name === ') };
    const text = "if (node.name === 'node-1') return 0;\nif (node.name === 'none') return 100;";
    expect(describeMissingSettings(text, places)).toEqual({
      favorite: 'can’t tell which value to change, so edit line 1 or 2 yourself',
    });
    expect(withSettings(text, { favorite: 'node-2' }, places)).toBe(text);
    expect(describeMissingSettings('return 0;', places)).toEqual({ favorite: 'isn’t in your code' });
  });

  test('a property is found in its object, under any name and in any order', () => {
    const weight = property('const yours = {', 'weight');
    const text =
      'const other = { weight: 1 }\nconst yours = { "weight": 3, args: { weight: 2 }, name: "Pack" }';
    expect(write(weight, text, 5)).toBe(text.replace('3', '5'));
  });

  test('the parser tells a regular expression from a division', () => {
    const text = 'if (a) /weight: 1,/.test(b); f((a) / 2, { weight: 3 }, b / 2);';
    expect(literal('weight: ').find(text)?.value).toBe(3);
  });

  test('literal() doesn’t match the first number of an expression such as 3 * 2', () => {
    expect(literal('weight: ').find('{ weight: 3 * 2 }')).toBeUndefined();
  });

  test.each(["'", '"', '`'])('any value is escaped correctly in a string quoted with %s', async (quote) => {
    const property = fc.property(awkward, (value) => {
      expect(new Function(`return ${write(flag('run', '-l'), `${quote}run${quote}`, value)}`)()).toBe(
        `run -l ${value}`,
      );
    });
    await fc.assert(property, { seed: 1 });
  });
});

test('joinFiles and splitFiles round-trip any files, even with lines that look like file markers', async () => {
  const text = fc.array(fc.constantFrom('\n', '/', '//# file=a.yaml', 'x')).map((parts) => parts.join(''));
  const property = fc.property(text, text, text, (first, a, b) => {
    const files = { first, others: { 'a.yaml': a, 'b.yaml': b } };
    expect(splitFiles(joinFiles(files))).toEqual(files);
  });
  await fc.assert(property, { seed: 1 });
});
