package main

import (
	"encoding/xml"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/hack/checkout"
)

func block(language, text string) string { return "```" + language + "\n" + text + "\n```\n\n" }

func TestFindTranscript_ReturnsOnlyTheCreation(t *testing.T) {
	page := block("sh", "clusterctl k3s up lab") + block("text", "a backup") +
		block("sh", "clusterctl k3s up lab --servers pi1") + block("text", " 0:04 first\n\nlast") +
		block("sh", "kubectl get nodes") + block("text", "a Node")
	recorded, err := findTranscript(page)
	require.NoError(t, err)
	assert.Equal(t, transcript{command: "clusterctl k3s up lab --servers pi1", output: []string{" 0:04 first", "", "last"}}, recorded)
}

func TestFindTranscript_RejectsACreationWithoutOutput(t *testing.T) {
	_, err := findTranscript(block("sh", "clusterctl k3s up lab --servers pi1") + block("sh", "kubectl get nodes") + block("text", "a Node"))
	require.ErrorContains(t, err, "followed by a text block")
}

func TestSVG_ShowsEveryLineUnchangedWithinThePicture(t *testing.T) {
	longest := strings.Repeat("x", 120)
	recorded := transcript{command: "up <lab>", output: []string{" 0:04 the cluster's  keys & CAs", omission, "", longest}}
	var picture struct {
		Width  int `xml:"width,attr"`
		Height int `xml:"height,attr"`
		Lines  []struct {
			Text     string `xml:",chardata"`
			Baseline int    `xml:"y,attr"`
		} `xml:"text"`
	}
	require.NoError(t, xml.Unmarshal([]byte(recorded.svg()), &picture))

	var shown []string
	previousBaseline := 0
	for _, line := range picture.Lines {
		shown = append(shown, line.Text)
		assert.GreaterOrEqual(t, line.Baseline, previousBaseline+fontSize, "%q overlaps the previous line", line.Text)
		previousBaseline = line.Baseline
	}
	assert.Equal(t, append([]string{"$ up <lab>"}, recorded.output...), shown)
	assert.Greater(t, picture.Height, previousBaseline)
	assert.Greater(t, picture.Width, len(longest)*columnWidth)
}

func TestREADME_ShowsTheCommandAndThePictureOfTheGuide(t *testing.T) {
	read := func(path string) string {
		content, err := os.ReadFile(filepath.Join(checkout.Root(), path))
		require.NoError(t, err)
		return string(content)
	}
	recorded, err := findTranscript(read(guidePath))
	require.NoError(t, err)
	assert.Equal(t, recorded.svg(), read(picturePath), `run "make generate"`)
	readme := read("README.md")
	assert.Contains(t, readme, "\n"+recorded.command+"\n")
	assert.Contains(t, readme, "]("+picturePath+")")
}
