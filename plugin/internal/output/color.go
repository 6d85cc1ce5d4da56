package output

import (
	"cmp"
	"fmt"
	"io"
	"os"
	"runtime"
	"strings"
)

// Color is the escape sequence that selects a foreground color. All colors have the same length, which keeps tables aligned.
type Color string

// These are the colors of states.
const (
	Default Color = "\x1b[39m"
	Green   Color = "\x1b[32m" // Healthy or complete.
	Yellow  Color = "\x1b[33m" // In progress or unknown.
	Red     Color = "\x1b[31m" // Unhealthy, refused or failed.
)

// Palette colors the states in the text for one stream. The zero value adds no color.
type Palette struct{ enabled bool }

// PaletteFor returns a palette that adds color only if w is a terminal, and the user has not set NO_COLOR (https://no-color.org).
func PaletteFor(w io.Writer) Palette {
	// A Windows console prints escape sequences literally unless a program changes its mode.
	supported := os.Getenv("TERM") != "dumb" && runtime.GOOS != "windows"
	return Palette{enabled: supported && os.Getenv("NO_COLOR") == "" && IsTerminal(w)}
}

// Paint returns the text in a color.
func (p Palette) Paint(color Color, text string) string {
	if !p.enabled {
		return text
	}
	return string(color) + text + string(Default)
}

// Cell is a cell of a table with colors. An empty Color means [Default].
type Cell struct {
	Text  string
	Color Color
}

// Row is like the function [Row], for a table with colors.
//
// A tabwriter counts escape sequences as text, so every cell gets sequences of the same length. Print all other lines of the table with
// [Palette.Line].
func (p Palette) Row(w io.Writer, cells ...Cell) {
	painted := make([]string, len(cells))
	for i, cell := range cells {
		painted[i] = p.Paint(cmp.Or(cell.Color, Default), cellText(cell.Text))
	}
	fmt.Fprintln(w, strings.Join(painted, "\t"))
}

// Line prints the header or a continuation line of a table with colors. Empty cells stay empty.
func (p Palette) Line(w io.Writer, cells ...string) {
	painted := make([]string, len(cells))
	for i, cell := range cells {
		painted[i] = p.Paint(Default, cell)
	}
	fmt.Fprintln(w, strings.Join(painted, "\t"))
}

// Outcome returns [Green] for a success, and [Red] otherwise.
func Outcome(succeeded bool) Color {
	if succeeded {
		return Green
	}
	return Red
}
