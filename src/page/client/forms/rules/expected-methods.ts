import type { Election } from '../../live/assembly/protocol.ts'

/**
 * How members expect to mark a contested ballot under a preset. With yes or no for each name, whoever ticks only a
 * favourite abstains on the rivals, and there is no run-off.
 */
export const expectedMethods: Readonly<
  Partial<Record<string, Extract<Election['method'], 'single' | 'limited'>>>
> = {
  uk: 'limited',
  de: 'single',
  'de-weg': 'single',
  pgeu: 'single',
}
