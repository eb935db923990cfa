/** Range checks for CEL's 64-bit `int` and `uint`. An overflow is an error. */
import { CelError, type CelValue, Uint } from './values.ts';

export const INT_MIN = -(1n << 63n);
export const INT_MAX = (1n << 63n) - 1n;
export const UINT_MAX = (1n << 64n) - 1n;

export const isInt = (value: bigint): boolean => value >= INT_MIN && value <= INT_MAX;
export const isUint = (value: bigint): boolean => value >= 0n && value <= UINT_MAX;

export const intOverflow = new CelError('integer overflow');
export const uintOverflow = new CelError('unsigned integer overflow');

export const toInt = (value: bigint): CelValue => (isInt(value) ? value : intOverflow);
export const toUint = (value: bigint): CelValue => (isUint(value) ? new Uint(value) : uintOverflow);
