package basis

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// markedCase is a call of Run. The feature and the files are set for derived cases only.
type markedCase struct {
	name, feature string
	files         []string
}

// scan reads cases from source, because running them needs namespaces and a K3s binary.
type scan struct {
	positions *token.FileSet
	// functions are keyed by name, methods by a dot and their name.
	functions map[string][]*ast.FuncDecl
	reached   map[*ast.CallExpr]bool

	cases    []markedCase
	problems []string
}

// scanSources follows the calls of every test in the sources, which are keyed by file name.
func scanSources(t *testing.T, sources map[string]string) *scan {
	t.Helper()
	s := &scan{positions: token.NewFileSet(), functions: map[string][]*ast.FuncDecl{}, reached: map[*ast.CallExpr]bool{}}
	var files []*ast.File
	for name, source := range sources {
		file, err := parser.ParseFile(s.positions, name, source, 0)
		require.NoError(t, err)
		files = append(files, file)
		for _, declaration := range file.Decls {
			if function, ok := declaration.(*ast.FuncDecl); ok {
				key := function.Name.Name
				if function.Recv != nil {
					key = "." + key
				}
				s.functions[key] = append(s.functions[key], function)
			}
		}
	}
	for name, functions := range s.functions {
		if !strings.HasPrefix(name, "Test") || name == "TestMain" {
			continue
		}
		before := len(s.cases)
		s.walk(functions[0], name, false, nil)
		if len(s.cases) == before {
			s.report(functions[0], name+" has no marked case")
		}
	}
	for _, file := range files {
		ast.Inspect(file, s.checkSubtest)
	}
	return s
}

func (s *scan) report(node ast.Node, problem string) {
	s.problems = append(s.problems, fmt.Sprintf("%s: %s", s.positions.Position(node.Pos()), problem))
}

// checkSubtest reports subtests that bypass Run, and calls of Run that walk did not find.
func (s *scan) checkSubtest(node ast.Node) bool {
	if call, ok := node.(*ast.CallExpr); ok {
		switch qualifier, name := callee(call); {
		case name == "Run" && qualifier != "basis" && len(call.Args) == 2:
			s.report(call, "subtest without a mark: use basis.Run")
		case name == "Run" && qualifier == "basis" && !s.reached[call]:
			s.report(call, "no test calls this case directly")
		}
	}
	return true
}

// walk visits a node and the functions that it calls. Outside a case only require is allowed, for the setup.
func (s *scan) walk(root ast.Node, path string, inCase bool, stack []*ast.FuncDecl) {
	ast.Inspect(root, func(node ast.Node) bool {
		call, ok := node.(*ast.CallExpr)
		if !ok {
			return true
		}
		qualifier, name := callee(call)
		switch {
		case qualifier == "basis" && name == "Run":
			s.reached[call] = true
			found := s.readCase(call, path)
			s.cases = append(s.cases, found)
			s.walk(call.Args[3], found.name, true, stack)
			return false
		case !inCase && (qualifier == "assert" || qualifier == "basis" && name == "Row"):
			s.report(call, qualifier+"."+name+" outside a marked case of "+path)
		}
		if qualifier != "" && qualifier != "k3scases" {
			name = "." + name
		}
		for _, function := range s.functions[name] {
			if !slices.Contains(stack, function) {
				s.walk(function, path, inCase, append(slices.Clone(stack), function))
			}
		}
		return true
	})
}

var sourceFile = regexp.MustCompile(`^((kubernetes/)?(pkg|cmd)|etcd/server|dynamiclistener)/[\w/]+\.go$`)

func (s *scan) readCase(run *ast.CallExpr, path string) markedCase {
	found := markedCase{name: path + "/" + s.literal(run.Args[1])}
	mark, ok := run.Args[2].(*ast.CallExpr)
	if !ok {
		s.report(run, "the mark must be a call of basis.Observed or basis.Derived")
		return found
	}
	switch _, kind := callee(mark); kind {
	case "Observed", "EmulatorOnly":
		s.literal(mark.Args[len(mark.Args)-1])
	case "Derived":
		found.feature = s.literal(mark.Args[0])
		for _, file := range mark.Args[1:] {
			found.files = append(found.files, s.literal(file))
		}
		if len(found.files) == 0 || slices.ContainsFunc(found.files, func(file string) bool { return !sourceFile.MatchString(file) }) {
			s.report(mark, "a derived case must name source files")
		}
	default:
		s.report(run, "the mark must be a call of basis.Observed or basis.Derived")
	}
	return found
}

func (s *scan) literal(expression ast.Expr) string {
	if literal, ok := expression.(*ast.BasicLit); ok {
		if text, err := strconv.Unquote(literal.Value); err == nil && text != "" {
			return text
		}
	}
	s.report(expression, "a non-empty string literal is required")
	return ""
}

// callee splits the name of a called function. The qualifier is empty for a plain function, and "_" if it is an expression.
func callee(call *ast.CallExpr) (qualifier, name string) {
	switch function := call.Fun.(type) {
	case *ast.Ident:
		return "", function.Name
	case *ast.SelectorExpr:
		if identifier, ok := function.X.(*ast.Ident); ok {
			return identifier.Name, function.Sel.Name
		}
		return "_", function.Sel.Name
	}
	return "", ""
}
